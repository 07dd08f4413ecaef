import{useState as w,html as n}from"../vendor/ui.js";import{au as q,m as A,aa as I,E as T,t as a,cL as G,ad as L,Z as u,a8 as E,d2 as Q,ax as U,z as C,d3 as P,l as v,cU as V,A as X,bZ as Y,e as J,r as K,c0 as ss,F as es,a4 as D,d4 as ts,d5 as ns,d6 as as,M as os,d7 as is,cV as ls,d8 as cs}from"./app.js";import"../vendor/diff.js";const rs=5,$s=86400,ds=1e3,ps={CURATOR:"Curator",DUBBO:"Dubbo",GROUP:"Latchkey"};function hs({entries:s}){const e=Object.entries(s);return e.length===0?"–":n`<details><summary>${a("services.entries",{n:u(e.length)})}</summary>
    <ul class="rules mono">${e.map(([i,o])=>n`<li title=${o}>${C(P(`${i}=${o}`))}</li>`)}</ul></details>`}const _=(s,e)=>E(()=>Q({...s,overrideAcls:e>0}),e?$s:rs,[s.name,e]);function us({name:s,path:e,overrides:i}){const o=_({name:s,instances:ds},i),{answer:$,at:r}=o,{instances:p=[],count:l=0}=$?.services.find(c=>c.path===e)??{},h=I(p);return $?n`<table class="registrations">
    <thead><tr><th scope="col">${a("services.address")}</th><th scope="col">${a("sessions.id")}</th><th scope="col">${a("services.registered")}</th>
      <th scope="col">${a("services.metadata")}</th></tr></thead>
    <tbody>${h.rows.map(c=>n`<tr key=${`${c.session} ${c.sinceMs} ${c.address}`}>
      <th scope="row" class="mono whole">${C(c.address)||"–"}</th>
      <td class="mono">${c.session?n`<a href=${`${v("sessions")}?filter=${c.session}`}>${c.session}</a>`:a("services.persistent")}</td>
      <td class="whole"><${X} ms=${c.sinceMs} now=${$.nowMs} at=${r} /></td>
      <td><${hs} entries=${c.metadata} /></td></tr>`)}</tbody>
  </table><${L} ...${h} /><${V} shown=${p.length} total=${l} path=${e} />`:n`<${T} ...${o} />`}function ms({service:s,overrides:e}){const[i,o]=w(!1);return n`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(i)} onClick=${()=>o(!i)}>
      <${U} name=${i?"down":"right"} />${C(P(s.name))}</button></th>
    <td>${u(s.count)}</td>
    <td>${ps[s.layout]??s.layout}</td>
    <td class="mono"><a href=${`${v("tree")}?path=${encodeURIComponent(s.path)}`}>${P(s.path)}</a></td></tr>
    ${i&&n`<tr><td colspan="4"><${us} name=${s.name} path=${s.path} overrides=${e} /></td></tr>`}`}function fs({filter:s}){const[e,i]=w(0),o=q("administer","server").allowed,$=_({},e),{answer:r}=$,p=r?.services.filter(c=>A(s,c.name,c.path))??[],l=I(p,[s]);if(!r)return n`<${T} ...${$} optional />`;const h=r.restricted?a("services.restricted"):e>0&&a("services.overridden",{time:G(r.nowMs)});return(p.length>0||h)&&n`<section class="panel scroll" id="services" tabindex="0" aria-label=${a("services.title")}>
    <h2>${a("services.title")} <span class="quiet">${!r.restricted&&u(r.total)}</span></h2>
    ${h&&n`<p class="row"><span>${h}</span>
      ${o&&n`<button type="button" id="override-acl" onClick=${()=>i(e+1)}>${a("tree.override")}</button>`}</p>`}
    <table hidden=${p.length===0}>
      <thead><tr><th scope="col">${a("services.name")}</th><th scope="col">${a("services.instances")}</th><th scope="col">${a("services.layout")}</th>
        <th scope="col">${a("tree.path")}</th></tr></thead>
      <tbody>${l.rows.map(c=>n`<${ms} key=${`${c.layout} ${c.path}`} service=${c} overrides=${e} />`)}</tbody>
    </table>
    <${L} ...${l} />
    ${!r.complete&&n`<p class="quiet">${a("services.incomplete")}</p>`}
  </section>`}const ws=3,x=3,gs=1e3,R=(s,e,i)=>[...new Map(s.flatMap(o=>o[e]??[]).map(o=>[i(o),o])).values()],N=s=>s.ephemerals.filter(e=>![...s.holds??[],...s.waits??[]].some(i=>e.startsWith(`${i.path}/`))),b=({all:s,of:e})=>n`${s.slice(0,x).map(e)}${s.length>x&&n` <span class="quiet">+${u(s.length-x)}</span>`}`,y=({locks:s})=>n`<${b} all=${s??[]} of=${e=>n`<a class="mono" href=${v("locks",e.path)}>${e.name}</a> `} />`,F=({prefixes:s})=>n`<td class="mono"><${b} all=${s??[]} of=${e=>n`${e} `} /></td>`;function vs({name:s,sessions:e,signIn:i,nodes:o,open:$,onFlip:r}){const p=new Set(e.map(l=>is(l.address)).filter(Boolean));return n`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String($)} onClick=${r}><${U} name=${$?"down":"right"} />${s}
      <span class="quiet whole">${a("sessions.instances",{n:u(e.length)})}</span></button></th>
    <td class="mono"><${b} all=${[...p]} of=${l=>n`${l} `} /></td>${i&&n`<td></td>`}
    <td><${y} locks=${R(e,"holds",l=>l.path)} /></td><td><${y} locks=${R(e,"waits",l=>l.path)} /></td>
    <${F} prefixes=${R(e,"reads",l=>l)} />${o&&n`<td></td>`}<td></td><td></td></tr>`}function bs({session:s,signIn:e,nodes:i,part:o,onEnd:$}){return n`<tr>
    <th scope="row" class=${o?"part-of":"single"}>${s.application||"–"}
      <div class="mono quiet">${s.owner!==s.application&&s.owner?.replace(`${s.application}@`,"")} <span class=${s.instance?"":"whole"}>${s.id}</span></div></th>
    <td class="mono">${s.address?.replace(/^\//,"")??"–"}${s.server&&n` <span class="quiet">→ ${s.server}</span>`}</td>
    ${e&&n`<td>${s.user??(s.address&&!s.renewal?a("sessions.nobody"):"–")}</td>`}
    <td><${y} locks=${s.holds} /></td><td><${y} locks=${s.waits} /></td>
    <${F} prefixes=${s.reads} />
    ${i&&n`<td class="mono"><${b} all=${N(s)} of=${r=>n`<a href=${`${v("tree")}?path=${encodeURIComponent(r)}`}>${cs(r)}</a> `} /></td>`}
    <td class="whole">${s.instance?"HTTP":a("seconds",{n:u(s.timeoutMs/1e3)})}<${ls} session=${s} /></td>
    <td class="row-actions">${$&&!s.instance&&n`<button type="button" class="plain danger" aria-label=${`${a("sessions.end")} ${s.application||s.id}`}
      onClick=${()=>$(s)}>${a("sessions.end")}</button>`}</td>
  </tr>`}function ys(){Y(a("nav.sessions"));const s=E(ns,ws),{answer:e,refresh:i}=s,[o,$]=w(null),[r,p]=w(""),[l,h]=w([]),c=q("administer","server").allowed,S=J.value?.signInRequired,m=K.value.query.get("filter")??"",B=t=>[...t.holds??[],...t.waits??[]].map(d=>d.name),g=(e?.sessions??[]).filter(t=>A(m,t.id,t.application,t.owner,t.address??"",t.user??"",...B(t),...t.reads??[],...t.ephemerals)),k=I(g.toSorted((t,d)=>(t.application??"").localeCompare(d.application??"")),[m],gs);if(!e)return n`<${ss} title=${a("nav.sessions")} ...${s} />`;const O=g.some(t=>N(t).length>0),W=["application","connected",...S?["user"]:[],"holds","waits","reads",...O?["ephemerals"]:[],"timeout"],z=t=>h(l.includes(t)?l.filter(d=>d!==t):[...l,t]),H=t=>{p(""),$(t)},M=(t,d=!1)=>n`<${bs} key=${t.id} session=${t} signIn=${S} nodes=${O} part=${d} onEnd=${c&&H} />`,Z=()=>[...new Set(k.rows.map(t=>t.application))].map(t=>{const d=k.rows.filter(f=>f.application===t);return m||!t||d.length===1?d.map(f=>M(f)):n`<${vs} key=${t} name=${t} sessions=${d} signIn=${S} nodes=${O} open=${l.includes(t)} onFlip=${()=>z(t)} />
      ${l.includes(t)&&d.map(f=>M(f,!0))}`}),j=async()=>{await as(o.id,r),os(a("sessions.ended"))};return n`<div class="page">
    <div class="heading"><h1>${a("nav.sessions")} <span class="quiet">${u(e.total)}</span></h1>
      <input type="search" size="32" placeholder=${a("sessions.filter")} aria-label=${a("sessions.filter")} value=${m}
        onInput=${t=>es({filter:t.target.value},!0)} /></div>
    <${fs} filter=${m} />
    <section class="panel scroll" tabindex="0" aria-label=${a("nav.sessions")}>
      ${e.sessions.length===0&&n`<p class="empty">${a("sessions.none")}</p>`}
      ${e.sessions.length>0&&!g.length&&n`<p class="empty">${a("sessions.filter.none")}</p>`}
      ${g.length>0&&n`<table id="sessions">
        <thead><tr>${W.map(t=>n`<th scope="col">${a(`sessions.${t}`)}</th>`)}<th scope="col"><span class="unseen">${a("locks.actions")}</span></th></tr></thead>
        <tbody>${Z()}</tbody>
      </table>`}
      <${L} ...${k} />
    </section>
    ${o&&n`<${D} danger title=${a("sessions.end.title",{name:ts(void 0,o)})} text=${a("sessions.end.text")} go=${a("sessions.end")}
      act=${j} onClose=${()=>$(null)} onDone=${()=>{$(null),i()}}>
      <label class="field"><span>${a("locks.take.reason")}</span>
        <input name="reason" maxlength="500" value=${r} onInput=${t=>p(t.target.value)} /></label>
    </${D}>`}
  </div>`}export{ys as SessionsPage};
