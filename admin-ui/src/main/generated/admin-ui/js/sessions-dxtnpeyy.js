import{html as t,useState as g}from"../vendor/ui.js";import{a8 as S,d1 as q,m as x,aa as C,E as M,ac as A,t as n,Z as p,aw as T,z as I,d2 as O,b,d3 as H,A as Q,bY as X,at as Z,b$ as J,f as K,r as V,F as ss,a4 as U,d4 as ts,d5 as es,d6 as E,d7 as as,M as ns,d8 as os,cU as ls,d9 as is}from"./app.js";import"../vendor/diff.js";const D=5,$s=1e3,cs={CURATOR:"Curator",DUBBO:"Dubbo",GROUP:"Latchkey"};function rs({entries:s}){const e=Object.entries(s);return e.length===0?"–":t`<details><summary>${n("services.entries",{n:p(e.length)})}</summary>
    <ul class="rules mono">${e.map(([l,o])=>t`<li title=${o}>${I(O(`${l}=${o}`))}</li>`)}</ul></details>`}function ds({name:s,path:e}){const l=S(()=>q({name:s,instances:$s}),D,[s]),{answer:o,at:c}=l,{instances:$=[],count:h=0}=o?.services.find(r=>r.path===e)??{},i=C($);return o?t`<table class="registrations">
    <thead><tr><th scope="col">${n("services.address")}</th><th scope="col">${n("sessions.id")}</th><th scope="col">${n("services.registered")}</th>
      <th scope="col">${n("services.metadata")}</th></tr></thead>
    <tbody>${i.rows.map(r=>t`<tr key=${`${r.session} ${r.sinceMs} ${r.address}`}>
      <th scope="row" class="mono whole">${I(r.address)||"–"}</th>
      <td class="mono">${r.session?t`<a href=${`${b("sessions")}?filter=${r.session}`}>${r.session}</a>`:n("services.persistent")}</td>
      <td class="whole"><${Q} ms=${r.sinceMs} now=${o.nowMs} at=${c} /></td>
      <td><${rs} entries=${r.metadata} /></td></tr>`)}</tbody>
  </table><${A} ...${i} /><${H} shown=${$.length} total=${h} path=${e} />`:t`<${M} ...${l} />`}function ps({service:s}){const[e,l]=g(!1);return t`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(e)} onClick=${()=>l(!e)}>
      <${T} name=${e?"down":"right"} />${I(O(s.name))}</button></th>
    <td>${p(s.count)}</td>
    <td>${cs[s.layout]??s.layout}</td>
    <td class="mono"><a href=${`${b("tree")}?path=${encodeURIComponent(s.path)}`}>${O(s.path)}</a></td></tr>
    ${e&&t`<tr><td colspan="4"><${ds} name=${s.name} path=${s.path} /></td></tr>`}`}function hs({filter:s}){const e=S(()=>q({}),D),{answer:l}=e,o=l?.services.filter($=>x(s,$.name,$.path))??[],c=C(o,[s]);return l?o.length>0&&t`<section class="panel scroll" id="services" tabindex="0" aria-label=${n("services.title")}>
    <h2>${n("services.title")} <span class="quiet">${p(l.total)}</span></h2>
    <table>
      <thead><tr><th scope="col">${n("services.name")}</th><th scope="col">${n("services.instances")}</th><th scope="col">${n("services.layout")}</th>
        <th scope="col">${n("tree.path")}</th></tr></thead>
      <tbody>${c.rows.map($=>t`<${ps} key=${`${$.layout} ${$.path}`} service=${$} />`)}</tbody>
    </table>
    <${A} ...${c} />
    ${!l.complete&&t`<p class="quiet">${n("services.incomplete")}</p>`}
  </section>`:t`<${M} ...${e} optional />`}const us=3,L=3,P=(s,e,l)=>[...new Map(s.flatMap(o=>o[e]??[]).map(o=>[l(o),o])).values()],F=s=>s.ephemerals.filter(e=>![...s.holds??[],...s.waits??[]].some(l=>e.startsWith(`${l.path}/`))),w=({all:s,of:e})=>t`${s.slice(0,L).map(e)}${s.length>L&&t` <span class="quiet">+${p(s.length-L)}</span>`}`,v=({locks:s})=>t`<${w} all=${s??[]} of=${e=>t`<a class="mono" href=${b("locks",e.path)}>${e.name}</a> `} />`,B=({prefixes:s})=>t`<td class="mono"><${w} all=${s??[]} of=${e=>t`${e} `} /></td>`;function ms({name:s,sessions:e,signIn:l,nodes:o,open:c,onFlip:$}){const h=new Set(e.map(i=>os(i.address)).filter(Boolean));return t`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(c)} onClick=${$}><${T} name=${c?"down":"right"} />${s}
      <span class="quiet">${n("sessions.instances",{n:p(e.length)})}</span></button></th>
    <td class="mono"><${w} all=${[...h]} of=${i=>t`${i} `} /></td>${l&&t`<td></td>`}
    <td><${v} locks=${P(e,"holds",i=>i.path)} /></td><td><${v} locks=${P(e,"waits",i=>i.path)} /></td>
    <${B} prefixes=${P(e,"reads",i=>i)} />${o&&t`<td></td>`}<td></td><td></td></tr>`}function fs({session:s,signIn:e,nodes:l,part:o,onEnd:c}){return t`<tr>
    <th scope="row" class=${o?"part-of":"single"}>${s.application||"–"} <span class="mono quiet">${s.id}</span></th>
    <td class="mono whole">${s.address?.replace(/^\//,"")??"–"}${s.server&&t` <span class="quiet">→ ${s.server}</span>`}</td>
    ${e&&t`<td>${s.user??(s.address&&!s.renewal?n("sessions.nobody"):"–")}</td>`}
    <td><${v} locks=${s.holds} /></td><td><${v} locks=${s.waits} /></td>
    <${B} prefixes=${s.reads} />
    ${l&&t`<td class="mono"><${w} all=${F(s)} of=${$=>t`<a href=${`${b("tree")}?path=${encodeURIComponent($)}`}>${is($)}</a> `} /></td>`}
    <td class="whole">${s.instance?"HTTP":n("seconds",{n:p(s.timeoutMs/1e3)})}<${ls} session=${s} /></td>
    <td class="row-actions">${c&&!s.instance&&t`<button type="button" class="plain danger" aria-label=${`${n("sessions.end")} ${s.application||s.id}`}
      onClick=${()=>c(s)}>${n("sessions.end")}</button>`}</td>
  </tr>`}function gs(){X(n("nav.sessions"));const{answer:s,error:e,refresh:l}=S(es,us),[o,c]=g(null),[$,h]=g(""),[i,r]=g([]),N=Z("administer","server").allowed;if(!s)return t`<${J} title=${n("nav.sessions")} error=${e} />`;const y=K.value?.signInRequired,f=V.value.query.get("filter")??"",_=a=>[...a.holds??[],...a.waits??[]].map(d=>d.name),u=s.sessions.filter(a=>x(f,a.id,a.application,a.address??"",a.user??"",..._(a),...a.reads??[],...a.ephemerals)),k=u.some(a=>F(a).length>0),z=["application","connected",...y?["user"]:[],"holds","waits","reads",...k?["ephemerals"]:[],"timeout"],W=a=>r(i.includes(a)?i.filter(d=>d!==a):[...i,a]),Y=a=>{h(""),c(a)},R=(a,d=!1)=>t`<${fs} key=${a.id} session=${a} signIn=${y} nodes=${k} part=${d} onEnd=${N&&Y} />`,j=()=>[...new Set(u.map(a=>E(a.application)))].sort().map(a=>{const d=u.filter(m=>E(m.application)===a);return f||!a||d.length===1?d.map(m=>R(m)):t`<${ms} key=${a} name=${a} sessions=${d} signIn=${y} nodes=${k} open=${i.includes(a)} onFlip=${()=>W(a)} />
      ${i.includes(a)&&d.map(m=>R(m,!0))}`}),G=async()=>{await as(o.id,$),ns(n("sessions.ended"))};return t`<div class="page">
    <div class="heading"><h1>${n("nav.sessions")} <span class="quiet">${p(s.total)}</span></h1>
      <input type="search" size="32" placeholder=${n("sessions.filter")} aria-label=${n("sessions.filter")} value=${f}
        onInput=${a=>ss({filter:a.target.value},!0)} /></div>
    ${e&&t`<div class="banner bad" role="alert">${e.message}</div>`}
    <${hs} filter=${f} />
    <section class="panel scroll" tabindex="0" aria-label=${n("nav.sessions")}>
      ${s.sessions.length===0&&t`<p class="empty">${n("sessions.none")}</p>`}
      ${s.sessions.length>0&&!u.length&&t`<p class="empty">${n("sessions.filter.none")}</p>`}
      ${u.length>0&&t`<table id="sessions">
        <thead><tr>${z.map(a=>t`<th scope="col">${n(`sessions.${a}`)}</th>`)}<th scope="col"><span class="unseen">${n("locks.actions")}</span></th></tr></thead>
        <tbody>${j()}</tbody>
      </table>`}
      ${s.sessions.length<s.total&&t`<p class="quiet">${n("locks.cut",{shown:p(s.sessions.length),total:p(s.total)})}</p>`}
    </section>
    ${o&&t`<${U} danger title=${n("sessions.end.title",{name:ts(void 0,o)})} text=${n("sessions.end.text")} go=${n("sessions.end")}
      act=${G} onClose=${()=>c(null)} onDone=${()=>{c(null),l()}}>
      <label class="field"><span>${n("locks.take.reason")}</span>
        <input name="reason" maxlength="500" value=${$} onInput=${a=>h(a.target.value)} /></label>
    </${U}>`}
  </div>`}export{gs as SessionsPage};
