import{html as t,useState as g,useEffect as L}from"../vendor/ui.js";import{cZ as w,aZ as y,aR as O,t as l,cB as D,f as j,e as k,c_ as H,a7 as f,g as V,I as Z,ap as z,ay as R,c$ as B,ab as K,K as I,aV as M,O as Q,d0 as U,aD as x,R as P,Q as A,d1 as J}from"./app.js";import{k as W,l as X,S as Y,c as F,D as ee,o as ae,I as G,s as se}from"./config-pby2zh8t.js";import{R as N,I as ne,u as te}from"./recipients-er01ssg2.js";import{S as _,P as oe,a as $e}from"./rollout-plan-otugkjmc.js";import{P as ie}from"./plan-table-gumxzn6m.js";const h=({label:a,checked:e,some:$=!1,onChange:o,children:s})=>t`<label class="choice"><input type="checkbox" aria-label=${a} checked=${e}
  ref=${i=>{i&&(i.indeterminate=$&&!e)}} onChange=${i=>o(i.target.checked)} />${s}</label>`;function le({clients:a,selected:e,onChange:$}){const o=e.filter(n=>!a.some(c=>c.instance===n)),s=(n,c)=>$(c?[...new Set([...e,...n])]:e.filter(u=>!n.includes(u))),i=n=>e.includes(n),r=n=>{const c=a.find(u=>u.instance===n);return c&&[c.address,...Object.entries(c.labels).map(([u,p])=>`${u}=${p}`)].join(" ")},d=(n,c)=>t`<div key=${n} class="part">
    <${h} checked=${c.every(i)} some=${c.some(i)} onChange=${u=>s(c,u)}><strong>${n||"–"}</strong> <span class="quiet">${j(c.length)}</span></${h}>
    <div class="ticks">${c.map(u=>t`<${h} key=${u} label=${u} checked=${i(u)} onChange=${p=>s([u],p)}>
      <span>${k(u)} <span class="quiet">${r(u)}</span></span></${h}>`)}</div></div>`;return a.length+o.length>0&&t`<div class="instances" tabindex="0" role="group" aria-label=${l("audience.instances")}>
    ${W(a).map(([n,c])=>d(n,c))}${o.length>0&&d(l("audience.absent"),o)}</div>`}function ce({choice:a,clients:e,onChange:$}){const o=r=>$({...a,...r,instances:[]}),s=y(a),i=X([...e,{labels:s.labels}]);return t`<details><summary>${l("audience.rule")}${w(s)&&`: ${D(s)}`}</summary><div class="question">
    <label class="field"><span>${l("audience.percent")}</span>
      <input name="percent" type="number" min="1" max="100" value=${a.percent} onInput=${r=>o({percent:r.target.value})} /></label>
    ${i.map(([r,d])=>t`<label class="field" key=${r}><span>${l("audience.label",{name:r})}</span>
      <select name=${`label-${r}`} value=${a.labels[r]??""} onChange=${n=>o({labels:{...a.labels,[r]:n.target.value}})}>
        <option value="">${l("audience.any")}</option>${d.map(n=>t`<option value=${n}>${n}</option>`)}</select></label>`)}
    <label class="field"><span>${l("audience.addresses")}</span>
      <input name="addresses" placeholder="10.1.0.0/16" value=${a.addresses} onInput=${r=>o({addresses:r.target.value})} /></label>
  </div></details>`}function T({choice:a,recipients:e,onChange:$}){const o=w(y(a))?[...new Set(e.clients.map(s=>s.instance))]:a.instances;return t`<div class="audience">
    <${le} clients=${e.subscribers} selected=${o} onChange=${s=>$({...O,instances:s})} />
    <${ce} choice=${a} clients=${e.subscribers} onChange=${$} />
    <${N} of=${e} withNames=${!1} />
  </div>`}function re({choice:a,planForm:e,stepsOnly:$,recipients:o,preview:s,onChange:i}){const r=(n,c,u,p)=>t`<label class="choice"><input type="radio" name="to" id=${n} disabled=${$&&!u}
    checked=${e.stepped===u&&!a==!c} onChange=${()=>i({choice:c,plan:{...e,stepped:u,scheduled:e.scheduled&&!c}})} />${p}</label>`,d=n=>i({plan:n});return t`<fieldset class="part"><legend class="unseen">${l("audience.to")}</legend>
    <div class="row">${r("all",null,!1,l("audience.all"))}${r("stepped",null,!0,l("rollout.choose"))}${r("some",O,!1,l("audience.some"))}</div>
    ${e.stepped&&t`<${_} form=${e} onChange=${d}><${oe} preview=${s} confirms /></${_}>`}
    ${a?t`<${T} choice=${a} recipients=${o} onChange=${n=>i({choice:n})} />`:t`<${N} of=${o} /><${$e} form=${e} onChange=${d} />`}
  </fieldset>`}const ue=3,v=({changes:a,reverse:e})=>a?t`<ul class="changes" tabindex=${a.length>ue?0:void 0}>${a.map(({key:$,before:o,after:s})=>t`<li key=${$}>
  <span class="mono">${k($)}</span>: <${H} name=${$} before=${f(e?s:o)} after=${f(e?o:s)} /></li>`)}</ul>`:t`<${V} rows=${1} />`;function de({ns:a,release:e,onClose:$,onDone:o}){const s=S(a,e.number),i=()=>J(a,e.number,x.value).then(()=>A(l("gray.aborted")));return t`<${I} danger title=${l("gray.abort.title",{n:e.number})} text=${l("gray.abort.text")} go=${l("gray.abort")}
    act=${i} onClose=${$} onDone=${o}>
    <${v} changes=${s} reverse /><${ne} clients=${e.clients} /></${I}>`}function pe({ns:a,release:e,onClose:$,onDone:o}){const s=e.keys.map(C=>C.key),[i,r]=g(M(e)),[d]=g(e.version),n=te(a,s,{audience:y(i),except:e.number}),c=S(a,e.number),{submit:u,busy:p,error:b}=Q(()=>U(a,e.number,d,y(i),x.value),o);return t`<${P} title=${l("gray.widen")} onClose=${$}><form onSubmit=${u}>
    <${v} changes=${c} />
    <${T} choice=${i} recipients=${n} onChange=${r} />
    ${b&&t`<div class="banner bad" role="alert">${b.message}</div>`}
    <div class="actions"><button type="button" onClick=${$}>${l("cancel")}</button>
      <button class="primary" type="submit" disabled=${p||!n.ready}>${l("gray.widen.go")}</button></div>
  </form></${P}>`}function S(a,e){const[$,o]=g(null);return L(()=>{R(a,e).then(s=>o(s.changes),s=>A(s.message,"bad"))},[e]),$}const q=({key:a,before:e,after:$,outdated:o})=>({...se(a,f(e),f($)),late:o}),be=({ns:a,release:e})=>t`<${ie} steps=${S(a,e.number)?.map(q)??[]} /><${G} clients=${e.clients} />`;async function ge(a,{number:e,comment:$,approved:o}){const{changes:s}=await R(a,e);return{ns:a,title:l("gray.promote.title",{ns:a}),form:{comment:$},steps:s.map(q),stored:{gray:e,conditional:!0,needsOverride:i=>i.review&&!o,send:(i,r)=>B(a,e,{...i,versions:K(r)})}}}function E({ns:a,release:e,all:$,brief:o,withProgress:s=!0,mayWrite:i=!0,onChanged:r,onAborted:d}){const[n,c]=g(null),[u,p]=g(!1),b=()=>c(null),C=()=>{b(),r(),d?.()};return t`<section class="part gray" aria-label=${l("gray.name",{n:e.number})}>
    <div class="row"><span class="badge warn"><${Z} name="gray" />${l("gray.name",{n:e.number})}</span>
      <strong>${k(D(e))}</strong>
      <span class="quiet">${e.author} · <${z} ms=${e.timeMs} />${e.comment&&` · “${e.comment}”`}</span>
      ${!s&&t`<${Y} counts=${e} except=${["applied"]} />`}
      <span class="spacer"></span>
      ${i&&t`
        <button type="button" class="danger" onClick=${()=>c("abort")}>${l("gray.abort")}</button>
        <button type="button" onClick=${()=>c("widen")}>${l("gray.widen")}</button>
        <button type="button" class="primary" onClick=${()=>F(ge(a,e))}>${l("gray.promote")}</button>`}</div>
    ${s&&t`<${ee} ns=${a} name=${e.keys.length===1?e.keys[0].key:""} counts=${e} gray=${e.number} />`}
    ${ae(e,$).map(m=>t`<p key=${m.number} class="quiet">${l("gray.above",{n:m.number})}</p>`)}
    ${o?t`<details onToggle=${m=>p(m.target.open)}><summary>${l("gray.details")}</summary>
        ${u&&t`<${be} ns=${a} release=${e} />`}</details>`:t`<${G} clients=${e.clients} />`}
    ${n==="abort"&&t`<${de} ns=${a} release=${e} onClose=${b} onDone=${C} />`}
    ${n==="widen"&&t`<${pe} ns=${a} release=${e} onClose=${b} onDone=${()=>{b(),r()}} />`}
  </section>`}var me=Object.freeze({__proto__:null,ChangeList:v,GrayReleasePanel:E});export{re as A,v as C,E as G,me as g};
