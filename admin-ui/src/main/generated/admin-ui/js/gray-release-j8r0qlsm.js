import{html as t,useState as g,useEffect as j}from"../vendor/ui.js";import{b9 as S,b0 as y,ba as w,t as l,a3 as O,Z as L,z as D,ax as z,A as H,bb as R,bc as M,aj as U,a4 as x,bd as V,ap as B,be as K,aV as A,G as I,U as W,bf as Z,_ as f,S as J,M as G,bg as Q}from"./app.js";import{z as X,A as Y,S as F,c as ee,D as ae,B as se,I as N,s as ne}from"./config-ihypgkso.js";import{R as P,I as te,u as oe,b as $e}from"./recipients-ikjsoaop.js";import{S as _,P as ie,b as le}from"./rollout-plan-lrm0d1ho.js";import{P as ce}from"./plan-table-hmvu52is.js";const h=({label:a,checked:e,some:$=!1,onChange:o,children:n})=>t`<label class="choice"><input type="checkbox" aria-label=${a} checked=${e}
  ref=${i=>{i&&(i.indeterminate=$&&!e)}} onChange=${i=>o(i.target.checked)} />${n}</label>`;function re({clients:a,selected:e,onChange:$}){const o=e.filter(s=>!a.some(c=>c.instance===s)),n=(s,c)=>$(c?[...new Set([...e,...s])]:e.filter(u=>!s.includes(u))),i=s=>e.includes(s),r=s=>{const c=a.find(u=>u.instance===s);return c&&[c.address,...Object.entries(c.labels).map(([u,b])=>`${u}=${b}`)].join(" ")},d=(s,c)=>t`<div key=${s} class="part">
    <${h} checked=${c.every(i)} some=${c.some(i)} onChange=${u=>n(c,u)}><strong>${s||"–"}</strong> <span class="quiet">${L(c.length)}</span></${h}>
    <div class="ticks">${c.map(u=>t`<${h} key=${u} label=${u} checked=${i(u)} onChange=${b=>n([u],b)}>
      <span>${D(u)} <span class="quiet">${r(u)}</span></span></${h}>`)}</div></div>`;return a.length+o.length>0&&t`<div class="instances" tabindex="0" role="group" aria-label=${l("audience.instances")}>
    ${X(a).map(([s,c])=>d(s,c))}${o.length>0&&d(l("audience.absent"),o)}</div>`}function ue({choice:a,clients:e,onChange:$}){const o=r=>$({...a,...r,instances:[]}),n=y(a),i=Y([...e,{labels:n.labels}]);return t`<details><summary>${l("audience.rule")}${S(n)&&`: ${O(n)}`}</summary><div class="question">
    <label class="field"><span>${l("audience.percent")}</span>
      <input name="percent" type="number" min="1" max="100" value=${a.percent} onInput=${r=>o({percent:r.target.value})} /></label>
    ${i.map(([r,d])=>t`<label class="field" key=${r}><span>${l("audience.label",{name:r})}</span>
      <select name=${`label-${r}`} value=${a.labels[r]??""} onChange=${s=>o({labels:{...a.labels,[r]:s.target.value}})}>
        <option value="">${l("audience.any")}</option>${d.map(s=>t`<option value=${s}>${s}</option>`)}</select></label>`)}
    <label class="field"><span>${l("audience.addresses")}</span>
      <input name="addresses" placeholder="10.1.0.0/16" value=${a.addresses} onInput=${r=>o({addresses:r.target.value})} /></label>
  </div></details>`}function T({choice:a,recipients:e,onChange:$}){const o=S(y(a))?[...new Set(e.clients.map(n=>n.instance))]:a.instances;return t`<div class="audience">
    <${re} clients=${e.subscribers} selected=${o} onChange=${n=>$({...w,instances:n})} />
    <${ue} choice=${a} clients=${e.subscribers} onChange=${$} />
    <${P} of=${e} withNames=${!1} />
  </div>`}function de({choice:a,planForm:e,stepsOnly:$,recipients:o,preview:n,onChange:i}){const r=(s,c,u,b)=>t`<label class="choice"><input type="radio" name="to" id=${s} disabled=${$&&!u}
    checked=${e.stepped===u&&!a==!c} onChange=${()=>i({choice:c,plan:{...e,stepped:u,scheduled:e.scheduled&&!c}})} />${b}</label>`,d=s=>i({plan:s});return t`<fieldset class="part"><legend class="unseen">${l("audience.to")}</legend>
    <div class="row routes">${r("all",null,!1,l("audience.all"))}${r("stepped",null,!0,l("rollout.choose"))}${r("some",w,!1,l("audience.some"))}</div>
    ${e.stepped&&t`<${_} form=${e} onChange=${d}><${ie} preview=${n} /></${_}>`}
    ${a?t`<${T} choice=${a} recipients=${o} onChange=${s=>i({choice:s})} />`:t`<${P} of=${o} /><${le} form=${e} onChange=${d} />`}
  </fieldset>`}const be=3,v=({changes:a,reverse:e})=>a?t`<ul class="changes" tabindex=${a.length>be?0:void 0}>${a.map(({key:$,before:o,after:n})=>t`<li key=${$}>
  <span class="mono"><${W} name=${$} /></span>: <${Z} name=${$} before=${f(e?n:o)} after=${f(e?o:n)} /></li>`)}</ul>`:t`<${J} rows=${1} />`;function pe({ns:a,release:e,onClose:$,onDone:o}){const n=k(a,e.number),i=()=>Q(a,e.number,A.value).then(()=>G(l("gray.aborted")));return t`<${x} danger title=${l("gray.abort.title",{n:e.number})} text=${l("gray.abort.text")} go=${l("gray.abort")}
    act=${i} onClose=${$} onDone=${o}>
    <${v} changes=${n} reverse /><${te} clients=${e.clients} /></${x}>`}function ge({ns:a,release:e,onClose:$,onDone:o}){const n=e.keys.map(C=>C.key),[i,r]=g(V(e)),[d]=g(e.version),s=oe(a,n,{audience:y(i),except:e.number}),c=k(a,e.number),{submit:u,busy:b,error:p}=B(()=>K(a,e.number,d,y(i),A.value),o);return t`<${I} title=${l("gray.widen")} onClose=${$}><form onSubmit=${u}>
    <${v} changes=${c} />
    <${T} choice=${i} recipients=${s} onChange=${r} />
    <${$e} of=${s} />
    ${p&&t`<div class="banner bad" role="alert">${p.message}</div>`}
    <div class="actions"><button type="button" onClick=${$}>${l("cancel")}</button>
      <button class="primary" type="submit" disabled=${b||!s.ready}>${l("gray.widen.go")}</button></div>
  </form></${I}>`}function k(a,e){const[$,o]=g(null);return j(()=>{R(a,e).then(n=>o(n.changes),n=>G(n.message,"bad"))},[e]),$}const q=({key:a,before:e,after:$,outdated:o})=>({...ne(a,f(e),f($)),late:o}),me=({ns:a,release:e})=>t`<${ce} ns=${a} steps=${k(a,e.number)?.map(q)??[]} /><${N} clients=${e.clients} />`;async function ye(a,{number:e,comment:$,approved:o}){const{changes:n}=await R(a,e);return{ns:a,whole:!0,title:l("gray.promote.title",{ns:a}),form:{comment:$},steps:n.map(q),stored:{gray:e,conditional:!0,needsOverride:i=>i.review&&!o,send:(i,r)=>M(a,e,{...i,versions:U(r)})}}}function E({ns:a,release:e,all:$,brief:o,withProgress:n=!0,mayWrite:i=!0,onChanged:r,onAborted:d}){const[s,c]=g(null),[u,b]=g(!1),p=()=>c(null),C=()=>{p(),r(),d?.()};return t`<section class="part gray" aria-label=${l("gray.name",{n:e.number})}>
    <div class="row"><span class="badge warn"><${z} name="gray" />${l("gray.name",{n:e.number})}</span>
      <strong>${D(O(e))}</strong>
      <span class="quiet">${e.author} · <${H} ms=${e.timeMs} />${e.comment&&` · “${e.comment}”`}</span>
      ${!n&&t`<${F} counts=${e} except=${["applied"]} />`}
      <span class="spacer"></span>
      ${i&&t`
        <button type="button" class="danger" onClick=${()=>c("abort")}>${l("gray.abort")}</button>
        <button type="button" onClick=${()=>c("widen")}>${l("gray.widen")}</button>
        <button type="button" class="primary" onClick=${()=>ee(ye(a,e))}>${l("gray.promote")}</button>`}</div>
    ${n&&t`<${ae} ns=${a} name=${e.keys.length===1?e.keys[0].key:""} counts=${e} gray=${e.number} />`}
    ${se(e,$).map(m=>t`<p key=${m.number} class="quiet">${l("gray.above",{n:m.number})}</p>`)}
    ${o?t`<details onToggle=${m=>b(m.target.open)}><summary>${l("gray.details")}</summary>
        ${u&&t`<${me} ns=${a} release=${e} />`}</details>`:t`<${N} clients=${e.clients} />`}
    ${s==="abort"&&t`<${pe} ns=${a} release=${e} onClose=${p} onDone=${C} />`}
    ${s==="widen"&&t`<${ge} ns=${a} release=${e} onClose=${p} onDone=${()=>{p(),r()}} />`}
  </section>`}var fe=Object.freeze({__proto__:null,ChangeList:v,GrayReleasePanel:E});export{de as A,v as C,E as G,fe as g};
