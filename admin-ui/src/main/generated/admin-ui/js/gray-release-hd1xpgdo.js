import{html as t,useState as g,useEffect as L}from"../vendor/ui.js";import{d7 as S,b1 as y,aV as w,t as l,cK as O,a as j,e as D,K as H,d8 as K,a8 as f,g as B,I as V,B as z,aB as I,d9 as M,ac as U,P as R,aZ as W,T as X,da as Z,aG as x,X as P,W as G,db as J}from"./app.js";import{o as Q,q as Y,S as F,c as ee,D as ae,t as se,I as N,s as ne}from"./config-lwzmd3vl.js";import{R as A,I as te,u as oe}from"./recipients-pdigsph7.js";import{S as T,P as $e,a as ie}from"./rollout-plan-kz7r0p3g.js";import{P as le}from"./plan-table-dpoawj9a.js";const h=({label:a,checked:e,some:$=!1,onChange:o,children:s})=>t`<label class="choice"><input type="checkbox" aria-label=${a} checked=${e}
  ref=${i=>{i&&(i.indeterminate=$&&!e)}} onChange=${i=>o(i.target.checked)} />${s}</label>`;function ce({clients:a,selected:e,onChange:$}){const o=e.filter(n=>!a.some(c=>c.instance===n)),s=(n,c)=>$(c?[...new Set([...e,...n])]:e.filter(u=>!n.includes(u))),i=n=>e.includes(n),r=n=>{const c=a.find(u=>u.instance===n);return c&&[c.address,...Object.entries(c.labels).map(([u,p])=>`${u}=${p}`)].join(" ")},d=(n,c)=>t`<div key=${n} class="part">
    <${h} checked=${c.every(i)} some=${c.some(i)} onChange=${u=>s(c,u)}><strong>${n||"–"}</strong> <span class="quiet">${j(c.length)}</span></${h}>
    <div class="ticks">${c.map(u=>t`<${h} key=${u} label=${u} checked=${i(u)} onChange=${p=>s([u],p)}>
      <span>${D(u)} <span class="quiet">${r(u)}</span></span></${h}>`)}</div></div>`;return a.length+o.length>0&&t`<div class="instances" tabindex="0" role="group" aria-label=${l("audience.instances")}>
    ${Q(a).map(([n,c])=>d(n,c))}${o.length>0&&d(l("audience.absent"),o)}</div>`}function re({choice:a,clients:e,onChange:$}){const o=r=>$({...a,...r,instances:[]}),s=y(a),i=Y([...e,{labels:s.labels}]);return t`<details><summary>${l("audience.rule")}${S(s)&&`: ${O(s)}`}</summary><div class="question">
    <label class="field"><span>${l("audience.percent")}</span>
      <input name="percent" type="number" min="1" max="100" value=${a.percent} onInput=${r=>o({percent:r.target.value})} /></label>
    ${i.map(([r,d])=>t`<label class="field" key=${r}><span>${l("audience.label",{name:r})}</span>
      <select name=${`label-${r}`} value=${a.labels[r]??""} onChange=${n=>o({labels:{...a.labels,[r]:n.target.value}})}>
        <option value="">${l("audience.any")}</option>${d.map(n=>t`<option value=${n}>${n}</option>`)}</select></label>`)}
    <label class="field"><span>${l("audience.addresses")}</span>
      <input name="addresses" placeholder="10.1.0.0/16" value=${a.addresses} onInput=${r=>o({addresses:r.target.value})} /></label>
  </div></details>`}function q({choice:a,recipients:e,onChange:$}){const o=S(y(a))?[...new Set(e.clients.map(s=>s.instance))]:a.instances;return t`<div class="audience">
    <${ce} clients=${e.subscribers} selected=${o} onChange=${s=>$({...w,instances:s})} />
    <${re} choice=${a} clients=${e.subscribers} onChange=${$} />
    <${A} of=${e} withNames=${!1} />
  </div>`}function ue({choice:a,planForm:e,stepsOnly:$,recipients:o,preview:s,onChange:i}){const r=(n,c,u,p)=>t`<label class="choice"><input type="radio" name="to" id=${n} disabled=${$&&!u}
    checked=${e.stepped===u&&!a==!c} onChange=${()=>i({choice:c,plan:{...e,stepped:u,scheduled:e.scheduled&&!c}})} />${p}</label>`,d=n=>i({plan:n});return t`<fieldset class="part"><legend class="unseen">${l("audience.to")}</legend>
    <div class="row">${r("all",null,!1,l("audience.all"))}${r("stepped",null,!0,l("rollout.choose"))}${r("some",w,!1,l("audience.some"))}</div>
    ${e.stepped&&t`<${T} form=${e} onChange=${d}><${$e} preview=${s} confirms /></${T}>`}
    ${a?t`<${q} choice=${a} recipients=${o} onChange=${n=>i({choice:n})} />`:t`<${A} of=${o} /><${ie} form=${e} onChange=${d} />`}
  </fieldset>`}const de=3,v=({changes:a,reverse:e})=>a?t`<ul class="changes" tabindex=${a.length>de?0:void 0}>${a.map(({key:$,before:o,after:s})=>t`<li key=${$}>
  <span class="mono"><${H} name=${$} /></span>: <${K} name=${$} before=${f(e?s:o)} after=${f(e?o:s)} /></li>`)}</ul>`:t`<${B} rows=${1} />`;function pe({ns:a,release:e,onClose:$,onDone:o}){const s=k(a,e.number),i=()=>J(a,e.number,x.value).then(()=>G(l("gray.aborted")));return t`<${R} danger title=${l("gray.abort.title",{n:e.number})} text=${l("gray.abort.text")} go=${l("gray.abort")}
    act=${i} onClose=${$} onDone=${o}>
    <${v} changes=${s} reverse /><${te} clients=${e.clients} /></${R}>`}function be({ns:a,release:e,onClose:$,onDone:o}){const s=e.keys.map(C=>C.key),[i,r]=g(W(e)),[d]=g(e.version),n=oe(a,s,{audience:y(i),except:e.number}),c=k(a,e.number),{submit:u,busy:p,error:b}=X(()=>Z(a,e.number,d,y(i),x.value),o);return t`<${P} title=${l("gray.widen")} onClose=${$}><form onSubmit=${u}>
    <${v} changes=${c} />
    <${q} choice=${i} recipients=${n} onChange=${r} />
    ${b&&t`<div class="banner bad" role="alert">${b.message}</div>`}
    <div class="actions"><button type="button" onClick=${$}>${l("cancel")}</button>
      <button class="primary" type="submit" disabled=${p||!n.ready}>${l("gray.widen.go")}</button></div>
  </form></${P}>`}function k(a,e){const[$,o]=g(null);return L(()=>{I(a,e).then(s=>o(s.changes),s=>G(s.message,"bad"))},[e]),$}const _=({key:a,before:e,after:$,outdated:o})=>({...ne(a,f(e),f($)),late:o}),ge=({ns:a,release:e})=>t`<${le} ns=${a} steps=${k(a,e.number)?.map(_)??[]} /><${N} clients=${e.clients} />`;async function me(a,{number:e,comment:$,approved:o}){const{changes:s}=await I(a,e);return{ns:a,title:l("gray.promote.title",{ns:a}),form:{comment:$},steps:s.map(_),stored:{gray:e,conditional:!0,needsOverride:i=>i.review&&!o,send:(i,r)=>M(a,e,{...i,versions:U(r)})}}}function E({ns:a,release:e,all:$,brief:o,withProgress:s=!0,mayWrite:i=!0,onChanged:r,onAborted:d}){const[n,c]=g(null),[u,p]=g(!1),b=()=>c(null),C=()=>{b(),r(),d?.()};return t`<section class="part gray" aria-label=${l("gray.name",{n:e.number})}>
    <div class="row"><span class="badge warn"><${V} name="gray" />${l("gray.name",{n:e.number})}</span>
      <strong>${D(O(e))}</strong>
      <span class="quiet">${e.author} · <${z} ms=${e.timeMs} />${e.comment&&` · “${e.comment}”`}</span>
      ${!s&&t`<${F} counts=${e} except=${["applied"]} />`}
      <span class="spacer"></span>
      ${i&&t`
        <button type="button" class="danger" onClick=${()=>c("abort")}>${l("gray.abort")}</button>
        <button type="button" onClick=${()=>c("widen")}>${l("gray.widen")}</button>
        <button type="button" class="primary" onClick=${()=>ee(me(a,e))}>${l("gray.promote")}</button>`}</div>
    ${s&&t`<${ae} ns=${a} name=${e.keys.length===1?e.keys[0].key:""} counts=${e} gray=${e.number} />`}
    ${se(e,$).map(m=>t`<p key=${m.number} class="quiet">${l("gray.above",{n:m.number})}</p>`)}
    ${o?t`<details onToggle=${m=>p(m.target.open)}><summary>${l("gray.details")}</summary>
        ${u&&t`<${ge} ns=${a} release=${e} />`}</details>`:t`<${N} clients=${e.clients} />`}
    ${n==="abort"&&t`<${pe} ns=${a} release=${e} onClose=${b} onDone=${C} />`}
    ${n==="widen"&&t`<${be} ns=${a} release=${e} onClose=${b} onDone=${()=>{b(),r()}} />`}
  </section>`}var ye=Object.freeze({__proto__:null,ChangeList:v,GrayReleasePanel:E});export{ue as A,v as C,E as G,ye as g};
