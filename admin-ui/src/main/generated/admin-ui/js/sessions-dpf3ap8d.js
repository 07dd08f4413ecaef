import{useState as g,html as e}from"../vendor/ui.js";import{at as R,m as q,aa as x,E as M,t as a,cL as G,ac as A,Z as h,a8 as T,d1 as H,aw as U,z as L,d2 as O,b,d3 as Q,A as X,bY as Z,b$ as J,f as K,r as V,F as ss,a4 as D,d4 as es,d5 as ts,d6 as ns,M as as,d7 as os,cU as is,d8 as ls}from"./app.js";import"../vendor/diff.js";const rs=5,cs=86400,$s=1e3,ds={CURATOR:"Curator",DUBBO:"Dubbo",GROUP:"Latchkey"};function ps({entries:s}){const t=Object.entries(s);return t.length===0?"–":e`<details><summary>${a("services.entries",{n:h(t.length)})}</summary>
    <ul class="rules mono">${t.map(([i,o])=>e`<li title=${o}>${L(O(`${i}=${o}`))}</li>`)}</ul></details>`}const E=(s,t)=>T(()=>H({...s,overrideAcls:t>0}),t?cs:rs,[s.name,t]);function hs({name:s,path:t,overrides:i}){const o=E({name:s,instances:$s},i),{answer:$,at:c}=o,{instances:d=[],count:l=0}=$?.services.find(r=>r.path===t)??{},u=x(d);return $?e`<table class="registrations">
    <thead><tr><th scope="col">${a("services.address")}</th><th scope="col">${a("sessions.id")}</th><th scope="col">${a("services.registered")}</th>
      <th scope="col">${a("services.metadata")}</th></tr></thead>
    <tbody>${u.rows.map(r=>e`<tr key=${`${r.session} ${r.sinceMs} ${r.address}`}>
      <th scope="row" class="mono whole">${L(r.address)||"–"}</th>
      <td class="mono">${r.session?e`<a href=${`${b("sessions")}?filter=${r.session}`}>${r.session}</a>`:a("services.persistent")}</td>
      <td class="whole"><${X} ms=${r.sinceMs} now=${$.nowMs} at=${c} /></td>
      <td><${ps} entries=${r.metadata} /></td></tr>`)}</tbody>
  </table><${A} ...${u} /><${Q} shown=${d.length} total=${l} path=${t} />`:e`<${M} ...${o} />`}function us({service:s,overrides:t}){const[i,o]=g(!1);return e`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(i)} onClick=${()=>o(!i)}>
      <${U} name=${i?"down":"right"} />${L(O(s.name))}</button></th>
    <td>${h(s.count)}</td>
    <td>${ds[s.layout]??s.layout}</td>
    <td class="mono"><a href=${`${b("tree")}?path=${encodeURIComponent(s.path)}`}>${O(s.path)}</a></td></tr>
    ${i&&e`<tr><td colspan="4"><${hs} name=${s.name} path=${s.path} overrides=${t} /></td></tr>`}`}function ms({filter:s}){const[t,i]=g(0),o=R("administer","server").allowed,$=E({},t),{answer:c}=$,d=c?.services.filter(r=>q(s,r.name,r.path))??[],l=x(d,[s]);if(!c)return e`<${M} ...${$} optional />`;const u=c.restricted?a("services.restricted"):t>0&&a("services.overridden",{time:G(c.nowMs)});return(d.length>0||u)&&e`<section class="panel scroll" id="services" tabindex="0" aria-label=${a("services.title")}>
    <h2>${a("services.title")} <span class="quiet">${!c.restricted&&h(c.total)}</span></h2>
    ${u&&e`<p class="row"><span>${u}</span>
      ${o&&e`<button type="button" id="override-acl" onClick=${()=>i(t+1)}>${a("tree.override")}</button>`}</p>`}
    <table hidden=${d.length===0}>
      <thead><tr><th scope="col">${a("services.name")}</th><th scope="col">${a("services.instances")}</th><th scope="col">${a("services.layout")}</th>
        <th scope="col">${a("tree.path")}</th></tr></thead>
      <tbody>${l.rows.map(r=>e`<${us} key=${`${r.layout} ${r.path}`} service=${r} overrides=${t} />`)}</tbody>
    </table>
    <${A} ...${l} />
    ${!c.complete&&e`<p class="quiet">${a("services.incomplete")}</p>`}
  </section>`}const fs=3,I=3,P=(s,t,i)=>[...new Map(s.flatMap(o=>o[t]??[]).map(o=>[i(o),o])).values()],_=s=>s.ephemerals.filter(t=>![...s.holds??[],...s.waits??[]].some(i=>t.startsWith(`${i.path}/`))),v=({all:s,of:t})=>e`${s.slice(0,I).map(t)}${s.length>I&&e` <span class="quiet">+${h(s.length-I)}</span>`}`,y=({locks:s})=>e`<${v} all=${s??[]} of=${t=>e`<a class="mono" href=${b("locks",t.path)}>${t.name}</a> `} />`,F=({prefixes:s})=>e`<td class="mono"><${v} all=${s??[]} of=${t=>e`${t} `} /></td>`;function gs({name:s,sessions:t,signIn:i,nodes:o,open:$,onFlip:c}){const d=new Set(t.map(l=>os(l.address)).filter(Boolean));return e`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String($)} onClick=${c}><${U} name=${$?"down":"right"} />${s}
      <span class="quiet whole">${a("sessions.instances",{n:h(t.length)})}</span></button></th>
    <td class="mono"><${v} all=${[...d]} of=${l=>e`${l} `} /></td>${i&&e`<td></td>`}
    <td><${y} locks=${P(t,"holds",l=>l.path)} /></td><td><${y} locks=${P(t,"waits",l=>l.path)} /></td>
    <${F} prefixes=${P(t,"reads",l=>l)} />${o&&e`<td></td>`}<td></td><td></td></tr>`}function ws({session:s,signIn:t,nodes:i,part:o,onEnd:$}){return e`<tr>
    <th scope="row" class=${o?"part-of":"single"}>${s.application||"–"}
      <div class="mono quiet">${s.owner!==s.application&&s.owner?.replace(`${s.application}@`,"")} <span class=${s.instance?"":"whole"}>${s.id}</span></div></th>
    <td class="mono">${s.address?.replace(/^\//,"")??"–"}${s.server&&e` <span class="quiet">→ ${s.server}</span>`}</td>
    ${t&&e`<td>${s.user??(s.address&&!s.renewal?a("sessions.nobody"):"–")}</td>`}
    <td><${y} locks=${s.holds} /></td><td><${y} locks=${s.waits} /></td>
    <${F} prefixes=${s.reads} />
    ${i&&e`<td class="mono"><${v} all=${_(s)} of=${c=>e`<a href=${`${b("tree")}?path=${encodeURIComponent(c)}`}>${ls(c)}</a> `} /></td>`}
    <td class="whole">${s.instance?"HTTP":a("seconds",{n:h(s.timeoutMs/1e3)})}<${is} session=${s} /></td>
    <td class="row-actions">${$&&!s.instance&&e`<button type="button" class="plain danger" aria-label=${`${a("sessions.end")} ${s.application||s.id}`}
      onClick=${()=>$(s)}>${a("sessions.end")}</button>`}</td>
  </tr>`}function bs(){Z(a("nav.sessions"));const{answer:s,error:t,refresh:i}=T(ts,fs),[o,$]=g(null),[c,d]=g(""),[l,u]=g([]),r=R("administer","server").allowed;if(!s)return e`<${J} title=${a("nav.sessions")} error=${t} />`;const k=K.value?.signInRequired,w=V.value.query.get("filter")??"",B=n=>[...n.holds??[],...n.waits??[]].map(p=>p.name),m=s.sessions.filter(n=>q(w,n.id,n.application,n.owner,n.address??"",n.user??"",...B(n),...n.reads??[],...n.ephemerals)),S=m.some(n=>_(n).length>0),N=["application","connected",...k?["user"]:[],"holds","waits","reads",...S?["ephemerals"]:[],"timeout"],z=n=>u(l.includes(n)?l.filter(p=>p!==n):[...l,n]),W=n=>{d(""),$(n)},C=(n,p=!1)=>e`<${ws} key=${n.id} session=${n} signIn=${k} nodes=${S} part=${p} onEnd=${r&&W} />`,Y=()=>[...new Set(m.map(n=>n.application))].sort().map(n=>{const p=m.filter(f=>f.application===n);return w||!n||p.length===1?p.map(f=>C(f)):e`<${gs} key=${n} name=${n} sessions=${p} signIn=${k} nodes=${S} open=${l.includes(n)} onFlip=${()=>z(n)} />
      ${l.includes(n)&&p.map(f=>C(f,!0))}`}),j=async()=>{await ns(o.id,c),as(a("sessions.ended"))};return e`<div class="page">
    <div class="heading"><h1>${a("nav.sessions")} <span class="quiet">${h(s.total)}</span></h1>
      <input type="search" size="32" placeholder=${a("sessions.filter")} aria-label=${a("sessions.filter")} value=${w}
        onInput=${n=>ss({filter:n.target.value},!0)} /></div>
    ${t&&e`<div class="banner bad" role="alert">${t.message}</div>`}
    <${ms} filter=${w} />
    <section class="panel scroll" tabindex="0" aria-label=${a("nav.sessions")}>
      ${s.sessions.length===0&&e`<p class="empty">${a("sessions.none")}</p>`}
      ${s.sessions.length>0&&!m.length&&e`<p class="empty">${a("sessions.filter.none")}</p>`}
      ${m.length>0&&e`<table id="sessions">
        <thead><tr>${N.map(n=>e`<th scope="col">${a(`sessions.${n}`)}</th>`)}<th scope="col"><span class="unseen">${a("locks.actions")}</span></th></tr></thead>
        <tbody>${Y()}</tbody>
      </table>`}
      ${s.sessions.length<s.total&&e`<p class="quiet">${a("locks.cut",{shown:h(s.sessions.length),total:h(s.total)})}</p>`}
    </section>
    ${o&&e`<${D} danger title=${a("sessions.end.title",{name:es(void 0,o)})} text=${a("sessions.end.text")} go=${a("sessions.end")}
      act=${j} onClose=${()=>$(null)} onDone=${()=>{$(null),i()}}>
      <label class="field"><span>${a("locks.take.reason")}</span>
        <input name="reason" maxlength="500" value=${c} onInput=${n=>d(n.target.value)} /></label>
    </${D}>`}
  </div>`}export{bs as SessionsPage};
