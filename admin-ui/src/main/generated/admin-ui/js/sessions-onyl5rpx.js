import{useState as w,html as n}from"../vendor/ui.js";import{at as T,m as q,aa as I,E as A,t as a,cK as G,ac as L,Z as u,a8 as E,d1 as K,aw as U,z as C,d2 as P,l as b,cT as Q,A as Y,bX as Z,e as J,r as V,b_ as ss,F as ts,a4 as _,d3 as es,d4 as ns,d5 as as,M as os,d6 as is,cU as ls,d7 as cs}from"./app.js";import"../vendor/diff.js";const rs=5,$s=86400,ds=1e3,ps={CURATOR:"Curator",DUBBO:"Dubbo",GROUP:"Latchkey"};function hs({entries:s}){const t=Object.entries(s);return t.length===0?"–":n`<details><summary>${a("services.entries",{n:u(t.length)})}</summary>
    <ul class="rules mono">${t.map(([i,o])=>n`<li title=${o}>${C(P(`${i}=${o}`))}</li>`)}</ul></details>`}const D=(s,t)=>E(()=>K({...s,overrideAcls:t>0}),t?$s:rs,[s.name,t]);function us({name:s,path:t,overrides:i}){const o=D({name:s,instances:ds},i),{answer:$,at:r}=o,{instances:p=[],count:l=0}=$?.services.find(c=>c.path===t)??{},h=I(p);return $?n`<table class="registrations">
    <thead><tr><th scope="col">${a("services.address")}</th><th scope="col">${a("sessions.id")}</th><th scope="col">${a("services.registered")}</th>
      <th scope="col">${a("services.metadata")}</th></tr></thead>
    <tbody>${h.rows.map(c=>n`<tr key=${`${c.session} ${c.sinceMs} ${c.address}`}>
      <th scope="row" class="mono whole">${C(c.address)||"–"}</th>
      <td class="mono">${c.session?n`<a href=${`${b("sessions")}?filter=${c.session}`}>${c.session}</a>`:a("services.persistent")}</td>
      <td class="whole"><${Y} ms=${c.sinceMs} now=${$.nowMs} at=${r} /></td>
      <td><${hs} entries=${c.metadata} /></td></tr>`)}</tbody>
  </table><${L} ...${h} /><${Q} shown=${p.length} total=${l} path=${t} />`:n`<${A} ...${o} />`}function ms({service:s,overrides:t}){const[i,o]=w(!1);return n`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(i)} onClick=${()=>o(!i)}>
      <${U} name=${i?"down":"right"} />${C(P(s.name))}</button></th>
    <td>${u(s.count)}</td>
    <td>${ps[s.layout]??s.layout}</td>
    <td class="mono"><a href=${`${b("tree")}?path=${encodeURIComponent(s.path)}`}>${P(s.path)}</a></td></tr>
    ${i&&n`<tr><td colspan="4"><${us} name=${s.name} path=${s.path} overrides=${t} /></td></tr>`}`}function fs({filter:s}){const[t,i]=w(0),o=T("administer","server").allowed,$=D({},t),{answer:r}=$,p=r?.services.filter(c=>q(s,c.name,c.path))??[],l=I(p,[s]);if(!r)return n`<${A} ...${$} optional />`;const h=r.restricted?a("services.restricted"):t>0&&a("services.overridden",{time:G(r.nowMs)});return(p.length>0||h)&&n`<section class="panel scroll" id="services" tabindex="0" aria-label=${a("services.title")}>
    <h2>${a("services.title")} <span class="quiet">${!r.restricted&&u(r.total)}</span></h2>
    ${h&&n`<p class="row"><span>${h}</span>
      ${o&&n`<button type="button" id="override-acl" onClick=${()=>i(t+1)}>${a("tree.override")}</button>`}</p>`}
    <table hidden=${p.length===0}>
      <thead><tr><th scope="col">${a("services.name")}</th><th scope="col">${a("services.instances")}</th><th scope="col">${a("services.layout")}</th>
        <th scope="col">${a("tree.path")}</th></tr></thead>
      <tbody>${l.rows.map(c=>n`<${ms} key=${`${c.layout} ${c.path}`} service=${c} overrides=${t} />`)}</tbody>
    </table>
    <${L} ...${l} />
    ${!r.complete&&n`<p class="quiet">${a("services.incomplete")}</p>`}
  </section>`}const ws=3,R=3,gs=1e3,x=(s,t,i)=>[...new Map(s.flatMap(o=>o[t]??[]).map(o=>[i(o),o])).values()],N=s=>s.ephemerals.filter(t=>![...s.holds??[],...s.waits??[]].some(i=>t.startsWith(`${i.path}/`))),v=({all:s,of:t})=>n`${s.slice(0,R).map(t)}${s.length>R&&n` <span class="quiet">+${u(s.length-R)}</span>`}`,y=({locks:s})=>n`<${v} all=${s??[]} of=${t=>n`<a class="mono" href=${b("locks",t.path)}>${t.name}</a> `} />`,F=({prefixes:s})=>n`<td class="mono"><${v} all=${s??[]} of=${t=>n`${t} `} /></td>`;function bs({name:s,sessions:t,signIn:i,nodes:o,open:$,onFlip:r}){const p=new Set(t.map(l=>is(l.address)).filter(Boolean));return n`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String($)} onClick=${r}><${U} name=${$?"down":"right"} />${s}
      <span class="quiet whole">${a("sessions.instances",{n:u(t.length)})}</span></button></th>
    <td class="mono"><${v} all=${[...p]} of=${l=>n`${l} `} /></td>${i&&n`<td></td>`}
    <td><${y} locks=${x(t,"holds",l=>l.path)} /></td><td><${y} locks=${x(t,"waits",l=>l.path)} /></td>
    <${F} prefixes=${x(t,"reads",l=>l)} />${o&&n`<td></td>`}<td></td><td></td></tr>`}function vs({session:s,signIn:t,nodes:i,part:o,onEnd:$}){return n`<tr>
    <th scope="row" class=${o?"part-of":"single"}>${s.application||"–"}
      <div class="mono quiet">${s.owner!==s.application&&s.owner?.replace(`${s.application}@`,"")} <span class=${s.instance?"":"whole"}>${s.id}</span></div></th>
    <td class="mono">${s.address?.replace(/^\//,"")??"–"}${s.server&&n` <span class="quiet">→ ${s.server}</span>`}</td>
    ${t&&n`<td>${s.user??(s.address&&!s.renewal?a("sessions.nobody"):"–")}</td>`}
    <td><${y} locks=${s.holds} /></td><td><${y} locks=${s.waits} /></td>
    <${F} prefixes=${s.reads} />
    ${i&&n`<td class="mono"><${v} all=${N(s)} of=${r=>n`<a href=${`${b("tree")}?path=${encodeURIComponent(r)}`}>${cs(r)}</a> `} /></td>`}
    <td class="whole">${s.instance?"HTTP":a("seconds",{n:u(s.timeoutMs/1e3)})}<${ls} session=${s} /></td>
    <td class="row-actions">${$&&!s.instance&&n`<button type="button" class="plain danger" aria-label=${`${a("sessions.end")} ${s.application||s.id}`}
      onClick=${()=>$(s)}>${a("sessions.end")}</button>`}</td>
  </tr>`}function ys(){Z(a("nav.sessions"));const s=E(ns,ws),{answer:t,refresh:i}=s,[o,$]=w(null),[r,p]=w(""),[l,h]=w([]),c=T("administer","server").allowed,S=J.value?.signInRequired,m=V.value.query.get("filter")??"",B=e=>[...e.holds??[],...e.waits??[]].map(d=>d.name),g=(t?.sessions??[]).filter(e=>q(m,e.id,e.application,e.owner,e.address??"",e.user??"",...B(e),...e.reads??[],...e.ephemerals)),k=I(g.toSorted((e,d)=>(e.application??"").localeCompare(d.application??"")),[m],gs);if(!t)return n`<${ss} title=${a("nav.sessions")} ...${s} />`;const O=g.some(e=>N(e).length>0),W=["application","connected",...S?["user"]:[],"holds","waits","reads",...O?["ephemerals"]:[],"timeout"],z=e=>h(l.includes(e)?l.filter(d=>d!==e):[...l,e]),H=e=>{p(""),$(e)},M=(e,d=!1)=>n`<${vs} key=${e.id} session=${e} signIn=${S} nodes=${O} part=${d} onEnd=${c&&H} />`,X=()=>[...new Set(k.rows.map(e=>e.application))].map(e=>{const d=k.rows.filter(f=>f.application===e);return m||!e||d.length===1?d.map(f=>M(f)):n`<${bs} key=${e} name=${e} sessions=${d} signIn=${S} nodes=${O} open=${l.includes(e)} onFlip=${()=>z(e)} />
      ${l.includes(e)&&d.map(f=>M(f,!0))}`}),j=async()=>{await as(o.id,r),os(a("sessions.ended"))};return n`<div class="page">
    <div class="heading"><h1>${a("nav.sessions")} <span class="quiet">${u(t.total)}</span></h1>
      <input type="search" size="32" placeholder=${a("sessions.filter")} aria-label=${a("sessions.filter")} value=${m}
        onInput=${e=>ts({filter:e.target.value},!0)} /></div>
    <${fs} filter=${m} />
    <section class="panel scroll" tabindex="0" aria-label=${a("nav.sessions")}>
      ${t.sessions.length===0&&n`<p class="empty">${a("sessions.none")}</p>`}
      ${t.sessions.length>0&&!g.length&&n`<p class="empty">${a("sessions.filter.none")}</p>`}
      ${g.length>0&&n`<table id="sessions">
        <thead><tr>${W.map(e=>n`<th scope="col">${a(`sessions.${e}`)}</th>`)}<th scope="col"><span class="unseen">${a("locks.actions")}</span></th></tr></thead>
        <tbody>${X()}</tbody>
      </table>`}
      <${L} ...${k} />
    </section>
    ${o&&n`<${_} danger title=${a("sessions.end.title",{name:es(void 0,o)})} text=${a("sessions.end.text")} go=${a("sessions.end")}
      act=${j} onClose=${()=>$(null)} onDone=${()=>{$(null),i()}}>
      <label class="field"><span>${a("locks.take.reason")}</span>
        <input name="reason" maxlength="500" value=${r} onInput=${e=>p(e.target.value)} /></label>
    </${_}>`}
  </div>`}export{ys as SessionsPage};
