import{html as t,useState as g}from"../vendor/ui.js";import{a8 as S,cU as P,m as q,aa as C,L as M,ac as U,t as n,Z as p,aw as A,x as L,cV as I,b,cW as z,A as G,bR as H,at as K,bU as Q,f as V,r as J,D as ss,a5 as T,cX as ts,cY as es,cZ as D,c_ as as,K as ns,c$ as os,cL as ls,d0 as is}from"./app.js";const E=5,cs=1e3,$s={CURATOR:"Curator",DUBBO:"Dubbo",GROUP:"Latchkey"};function rs({entries:s}){const e=Object.entries(s);return e.length===0?"–":t`<details><summary>${n("services.entries",{n:p(e.length)})}</summary>
    <ul class="rules mono">${e.map(([l,o])=>t`<li title=${o}>${L(I(`${l}=${o}`))}</li>`)}</ul></details>`}function ds({name:s,path:e}){const l=S(()=>P({name:s,instances:cs}),E,[s]),{answer:o,at:$}=l,{instances:c=[],count:h=0}=o?.services.find(r=>r.path===e)??{},i=C(c);return o?t`<table class="registrations">
    <thead><tr><th scope="col">${n("services.address")}</th><th scope="col">${n("sessions.id")}</th><th scope="col">${n("services.registered")}</th>
      <th scope="col">${n("services.metadata")}</th></tr></thead>
    <tbody>${i.rows.map(r=>t`<tr key=${`${r.session} ${r.sinceMs} ${r.address}`}>
      <th scope="row" class="mono whole">${L(r.address)||"–"}</th>
      <td class="mono">${r.session?t`<a href=${`${b("sessions")}?filter=${r.session}`}>${r.session}</a>`:n("services.persistent")}</td>
      <td class="whole"><${G} ms=${r.sinceMs} now=${o.nowMs} at=${$} /></td>
      <td><${rs} entries=${r.metadata} /></td></tr>`)}</tbody>
  </table><${U} ...${i} /><${z} shown=${c.length} total=${h} path=${e} />`:t`<${M} ...${l} />`}function ps({service:s}){const[e,l]=g(!1);return t`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String(e)} onClick=${()=>l(!e)}>
      <${A} name=${e?"down":"right"} />${L(I(s.name))}</button></th>
    <td>${p(s.count)}</td>
    <td>${$s[s.layout]??s.layout}</td>
    <td class="mono"><a href=${`${b("tree")}?path=${encodeURIComponent(s.path)}`}>${I(s.path)}</a></td></tr>
    ${e&&t`<tr><td colspan="4"><${ds} name=${s.name} path=${s.path} /></td></tr>`}`}function hs({filter:s}){const e=S(()=>P({}),E),{answer:l}=e,o=l?.services.filter(c=>q(s,c.name,c.path))??[],$=C(o,[s]);return l?o.length>0&&t`<section class="panel scroll" id="services" tabindex="0" aria-label=${n("services.title")}>
    <h2>${n("services.title")} <span class="quiet">${p(l.total)}</span></h2>
    <table>
      <thead><tr><th scope="col">${n("services.name")}</th><th scope="col">${n("services.instances")}</th><th scope="col">${n("services.layout")}</th>
        <th scope="col">${n("tree.path")}</th></tr></thead>
      <tbody>${$.rows.map(c=>t`<${ps} key=${`${c.layout} ${c.path}`} service=${c} />`)}</tbody>
    </table>
    <${U} ...${$} />
    ${!l.complete&&t`<p class="quiet">${n("services.incomplete")}</p>`}
  </section>`:t`<${M} ...${e} optional />`}const us=3,O=3,R=(s,e,l)=>[...new Map(s.flatMap(o=>o[e]??[]).map(o=>[l(o),o])).values()],_=s=>s.ephemerals.filter(e=>![...s.holds??[],...s.waits??[]].some(l=>e.startsWith(`${l.path}/`))),w=({all:s,of:e})=>t`${s.slice(0,O).map(e)}${s.length>O&&t` <span class="quiet">+${p(s.length-O)}</span>`}`,v=({locks:s})=>t`<${w} all=${s??[]} of=${e=>t`<a class="mono" href=${b("locks",e.path)}>${e.name}</a> `} />`,B=({prefixes:s})=>t`<td class="mono"><${w} all=${s??[]} of=${e=>t`${e} `} /></td>`;function ms({name:s,sessions:e,signIn:l,nodes:o,open:$,onFlip:c}){const h=new Set(e.map(i=>os(i.address)).filter(Boolean));return t`<tr>
    <th scope="row"><button type="button" class="plain" aria-expanded=${String($)} onClick=${c}><${A} name=${$?"down":"right"} />${s}
      <span class="quiet">${n("sessions.instances",{n:p(e.length)})}</span></button></th>
    <td class="mono"><${w} all=${[...h]} of=${i=>t`${i} `} /></td>${l&&t`<td></td>`}
    <td><${v} locks=${R(e,"holds",i=>i.path)} /></td><td><${v} locks=${R(e,"waits",i=>i.path)} /></td>
    <${B} prefixes=${R(e,"reads",i=>i)} />${o&&t`<td></td>`}<td></td><td></td></tr>`}function fs({session:s,signIn:e,nodes:l,part:o,onEnd:$}){return t`<tr>
    <th scope="row" class=${o?"part-of":"single"}>${s.application||"–"} <span class="mono quiet">${s.id}</span></th>
    <td class="mono whole">${s.address?.replace(/^\//,"")??"–"}${s.server&&t` <span class="quiet">→ ${s.server}</span>`}</td>
    ${e&&t`<td>${s.user??(s.address&&!s.renewal?n("sessions.nobody"):"–")}</td>`}
    <td><${v} locks=${s.holds} /></td><td><${v} locks=${s.waits} /></td>
    <${B} prefixes=${s.reads} />
    ${l&&t`<td class="mono"><${w} all=${_(s)} of=${c=>t`<a href=${`${b("tree")}?path=${encodeURIComponent(c)}`}>${is(c)}</a> `} /></td>`}
    <td class="whole">${s.instance?"HTTP":n("seconds",{n:p(s.timeoutMs/1e3)})}<${ls} session=${s} /></td>
    <td class="row-actions">${$&&!s.instance&&t`<button type="button" class="plain danger" aria-label=${`${n("sessions.end")} ${s.application||s.id}`}
      onClick=${()=>$(s)}>${n("sessions.end")}</button>`}</td>
  </tr>`}function gs(){H(n("nav.sessions"));const{answer:s,error:e,refresh:l}=S(es,us),[o,$]=g(null),[c,h]=g(""),[i,r]=g([]),F=K("administer","server").allowed;if(!s)return t`<${Q} title=${n("nav.sessions")} error=${e} />`;const y=V.value?.signInRequired,f=J.value.query.get("filter")??"",N=a=>[...a.holds??[],...a.waits??[]].map(d=>d.name),u=s.sessions.filter(a=>q(f,a.id,a.application,a.address??"",a.user??"",...N(a),...a.reads??[],...a.ephemerals)),k=u.some(a=>_(a).length>0),W=["application","connected",...y?["user"]:[],"holds","waits","reads",...k?["ephemerals"]:[],"timeout"],X=a=>r(i.includes(a)?i.filter(d=>d!==a):[...i,a]),Y=a=>{h(""),$(a)},x=(a,d=!1)=>t`<${fs} key=${a.id} session=${a} signIn=${y} nodes=${k} part=${d} onEnd=${F&&Y} />`,Z=()=>[...new Set(u.map(a=>D(a.application)))].sort().map(a=>{const d=u.filter(m=>D(m.application)===a);return f||!a||d.length===1?d.map(m=>x(m)):t`<${ms} key=${a} name=${a} sessions=${d} signIn=${y} nodes=${k} open=${i.includes(a)} onFlip=${()=>X(a)} />
      ${i.includes(a)&&d.map(m=>x(m,!0))}`}),j=async()=>{await as(o.id,c),ns(n("sessions.ended"))};return t`<div class="page">
    <div class="heading"><h1>${n("nav.sessions")} <span class="quiet">${p(s.total)}</span></h1>
      <input type="search" size="32" placeholder=${n("sessions.filter")} aria-label=${n("sessions.filter")} value=${f}
        onInput=${a=>ss({filter:a.target.value},!0)} /></div>
    ${e&&t`<div class="banner bad" role="alert">${e.message}</div>`}
    <${hs} filter=${f} />
    <section class="panel scroll" tabindex="0" aria-label=${n("nav.sessions")}>
      ${s.sessions.length===0&&t`<p class="empty">${n("sessions.none")}</p>`}
      ${s.sessions.length>0&&!u.length&&t`<p class="empty">${n("sessions.filter.none")}</p>`}
      ${u.length>0&&t`<table id="sessions">
        <thead><tr>${W.map(a=>t`<th scope="col">${n(`sessions.${a}`)}</th>`)}<th scope="col"><span class="unseen">${n("locks.actions")}</span></th></tr></thead>
        <tbody>${Z()}</tbody>
      </table>`}
      ${s.sessions.length<s.total&&t`<p class="quiet">${n("locks.cut",{shown:p(s.sessions.length),total:p(s.total)})}</p>`}
    </section>
    ${o&&t`<${T} danger title=${n("sessions.end.title",{name:ts(void 0,o)})} text=${n("sessions.end.text")} go=${n("sessions.end")}
      act=${j} onClose=${()=>$(null)} onDone=${()=>{$(null),l()}}>
      <label class="field"><span>${n("locks.take.reason")}</span>
        <input name="reason" maxlength="500" value=${c} onInput=${a=>h(a.target.value)} /></label>
    </${T}>`}
  </div>`}export{gs as SessionsPage};
