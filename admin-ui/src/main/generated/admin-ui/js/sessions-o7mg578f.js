import{html as e,useState as f}from"../vendor/ui.js";import{P as k,cN as x,m as P,t as a,X as d,ar as R,x as O,cO as S,b as g,A as j,bL as z,ao as G,bO as H,f as K,r as Y,D as J,a3 as C,cP as V,cQ as Z,cR as M,cS as ss,K as ts,cT as es,cE as ns,cU as as}from"./app.js";const T=5,os=1e3,ls={CURATOR:"Curator",DUBBO:"Dubbo",GROUP:"Latchkey"},A=({shown:s,total:t})=>s<t&&e`<p class="quiet">${a("locks.cut",{shown:d(s),total:d(t)})}</p>`;function is({entries:s}){const t=Object.entries(s);return t.length===0?"–":e`<details><summary>${a("services.entries",{n:d(t.length)})}</summary>
    <ul class="rules mono">${t.map(([l,o])=>e`<li title=${o}>${O(S(`${l}=${o}`))}</li>`)}</ul></details>`}function cs({name:s,path:t}){const{answer:l,error:o,at:$}=k(()=>x({name:s,instances:os}),T,[s]),r=l?.services.find(i=>i.path===t);return r?e`<table class="registrations">
    <thead><tr><th scope="col">${a("services.address")}</th><th scope="col">${a("sessions.id")}</th><th scope="col">${a("services.registered")}</th>
      <th scope="col">${a("services.metadata")}</th></tr></thead>
    <tbody>${r.instances.map(i=>e`<tr key=${`${i.session} ${i.sinceMs} ${i.address}`}>
      <th scope="row" class="mono whole">${O(i.address)||"–"}</th>
      <td class="mono">${i.session?e`<a href=${`${g("sessions")}?filter=${i.session}`}>${i.session}</a>`:a("services.persistent")}</td>
      <td class="whole"><${j} ms=${i.sinceMs} now=${l.nowMs} at=${$} /></td>
      <td><${is} entries=${i.metadata} /></td></tr>`)}</tbody>
  </table><${A} shown=${r.instances.length} total=${r.count} />`:e`<p class="quiet">${o?.message??a("loading")}</p>`}function rs({service:s}){const[t,l]=f(!1);return e`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(t)} onClick=${()=>l(!t)}>
      <${R} name=${t?"down":"right"} />${O(S(s.name))}</button></th>
    <td>${d(s.count)}</td>
    <td>${ls[s.layout]??s.layout}</td>
    <td class="mono"><a href=${`${g("tree")}?path=${encodeURIComponent(s.path)}`}>${S(s.path)}</a></td></tr>
    ${t&&e`<tr><td colspan="4"><${cs} name=${s.name} path=${s.path} /></td></tr>`}`}function $s({filter:s}){const{answer:t}=k(()=>x({}),T),l=t?.services.filter(o=>P(s,o.name,o.path))??[];return l.length>0&&e`<section class="panel scroll" id="services" tabindex="0" aria-label=${a("services.title")}>
    <h2>${a("services.title")} <span class="quiet">${d(t.total)}</span></h2>
    <table>
      <thead><tr><th scope="col">${a("services.name")}</th><th scope="col">${a("services.instances")}</th><th scope="col">${a("services.layout")}</th>
        <th scope="col">${a("tree.path")}</th></tr></thead>
      <tbody>${l.map(o=>e`<${rs} key=${`${o.layout} ${o.path}`} service=${o} />`)}</tbody>
    </table>
    <${A} shown=${t.services.length} total=${t.total} />
    ${!t.complete&&e`<p class="quiet">${a("services.incomplete")}</p>`}
  </section>`}const ds=3,q=3,I=(s,t,l)=>[...new Map(s.flatMap(o=>o[t]??[]).map(o=>[l(o),o])).values()],U=s=>s.ephemerals.filter(t=>![...s.holds??[],...s.waits??[]].some(l=>t.startsWith(`${l.path}/`))),b=({all:s,of:t})=>e`${s.slice(0,q).map(t)}${s.length>q&&e` <span class="quiet">+${d(s.length-q)}</span>`}`,w=({locks:s})=>e`<${b} all=${s??[]} of=${t=>e`<a class="mono" href=${g("locks",t.path)}>${t.name}</a> `} />`,E=({prefixes:s})=>e`<td class="mono"><${b} all=${s??[]} of=${t=>e`${t} `} /></td>`;function ps({name:s,sessions:t,signIn:l,nodes:o,open:$,onFlip:r}){const i=new Set(t.map(c=>es(c.address)).filter(Boolean));return e`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String($)} onClick=${r}><${R} name=${$?"down":"right"} />${s}
      <span class="quiet">${a("sessions.instances",{n:d(t.length)})}</span></button></th>
    <td class="mono"><${b} all=${[...i]} of=${c=>e`${c} `} /></td>${l&&e`<td></td>`}
    <td><${w} locks=${I(t,"holds",c=>c.path)} /></td><td><${w} locks=${I(t,"waits",c=>c.path)} /></td>
    <${E} prefixes=${I(t,"reads",c=>c)} />${o&&e`<td></td>`}<td></td><td></td></tr>`}function hs({session:s,signIn:t,nodes:l,part:o,onEnd:$}){return e`<tr>
    <th scope="row" class=${o?"part-of":"single"}>${s.application||"–"} <span class="mono quiet">${s.id}</span></th>
    <td class="mono whole">${s.address?.replace(/^\//,"")??"–"}${s.server&&e` <span class="quiet">→ ${s.server}</span>`}</td>
    ${t&&e`<td>${s.user??(s.address&&!s.renewal?a("sessions.nobody"):"–")}</td>`}
    <td><${w} locks=${s.holds} /></td><td><${w} locks=${s.waits} /></td>
    <${E} prefixes=${s.reads} />
    ${l&&e`<td class="mono"><${b} all=${U(s)} of=${r=>e`<a href=${`${g("tree")}?path=${encodeURIComponent(r)}`}>${as(r)}</a> `} /></td>`}
    <td class="whole">${s.instance?"HTTP":a("seconds",{n:d(s.timeoutMs/1e3)})}<${ns} session=${s} /></td>
    <td class="row-actions">${$&&!s.instance&&e`<button type="button" class="plain danger" aria-label=${`${a("sessions.end")} ${s.application||s.id}`}
      onClick=${()=>$(s)}>${a("sessions.end")}</button>`}</td>
  </tr>`}function us(){z(a("nav.sessions"));const{answer:s,error:t,refresh:l}=k(Z,ds),[o,$]=f(null),[r,i]=f(""),[c,D]=f([]),N=G("administer","server").allowed;if(!s)return e`<${H} title=${a("nav.sessions")} error=${t} />`;const v=K.value?.signInRequired,m=Y.value.query.get("filter")??"",B=n=>[...n.holds??[],...n.waits??[]].map(p=>p.name),h=s.sessions.filter(n=>P(m,n.id,n.application,n.address??"",n.user??"",...B(n),...n.reads??[],...n.ephemerals)),y=h.some(n=>U(n).length>0),F=["application","connected",...v?["user"]:[],"holds","waits","reads",...y?["ephemerals"]:[],"timeout"],_=n=>D(c.includes(n)?c.filter(p=>p!==n):[...c,n]),Q=n=>{i(""),$(n)},L=(n,p=!1)=>e`<${hs} key=${n.id} session=${n} signIn=${v} nodes=${y} part=${p} onEnd=${N&&Q} />`,W=()=>[...new Set(h.map(n=>M(n.application)))].sort().map(n=>{const p=h.filter(u=>M(u.application)===n);return m||!n||p.length===1?p.map(u=>L(u)):e`<${ps} key=${n} name=${n} sessions=${p} signIn=${v} nodes=${y} open=${c.includes(n)} onFlip=${()=>_(n)} />
      ${c.includes(n)&&p.map(u=>L(u,!0))}`}),X=async()=>{await ss(o.id,r),ts(a("sessions.ended"))};return e`<div class="page">
    <div class="heading"><h1>${a("nav.sessions")} <span class="quiet">${d(s.total)}</span></h1>
      <input type="search" size="32" placeholder=${a("sessions.filter")} aria-label=${a("sessions.filter")} value=${m}
        onInput=${n=>J({filter:n.target.value},!0)} /></div>
    ${t&&e`<div class="banner bad" role="alert">${t.message}</div>`}
    <${$s} filter=${m} />
    <section class="panel scroll" tabindex="0" aria-label=${a("nav.sessions")}>
      ${s.sessions.length===0&&e`<p class="empty">${a("sessions.none")}</p>`}
      ${s.sessions.length>0&&!h.length&&e`<p class="empty">${a("sessions.filter.none")}</p>`}
      ${h.length>0&&e`<table id="sessions">
        <thead><tr>${F.map(n=>e`<th scope="col">${a(`sessions.${n}`)}</th>`)}<th scope="col"><span class="unseen">${a("locks.actions")}</span></th></tr></thead>
        <tbody>${W()}</tbody>
      </table>`}
      ${s.sessions.length<s.total&&e`<p class="quiet">${a("locks.cut",{shown:d(s.sessions.length),total:d(s.total)})}</p>`}
    </section>
    ${o&&e`<${C} danger title=${a("sessions.end.title",{name:V(void 0,o)})} text=${a("sessions.end.text")} go=${a("sessions.end")}
      act=${X} onClose=${()=>$(null)} onDone=${()=>{$(null),l()}}>
      <label class="field"><span>${a("locks.take.reason")}</span>
        <input name="reason" maxlength="500" value=${r} onInput=${n=>i(n.target.value)} /></label>
    </${C}>`}
  </div>`}export{us as SessionsPage};
