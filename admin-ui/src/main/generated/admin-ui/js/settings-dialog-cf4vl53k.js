import{useState as c,useEffect as w,html as a}from"../vendor/ui.js";import{aU as R,cV as S,O as q,cW as C,cA as O,b7 as x,Q as E,t as s,R as $,g as A,as as B}from"./app.js";import{S as D}from"./rollout-plan-gz4sjywb.js";import"./recipients-kejr88xq.js";import"./config-hn6h47vf.js";import"./home-i0xss4k3.js";const I=["","red","orange","yellow","green","blue","purple"],b=["releases","releaseDays","revisions","revisionDays","nodes","bytes"];function V({settings:e,plan:l,onPlan:i}){const[o,r]=c(!!e.review);return a`
    <label class="field"><span>${s("settings.description")}</span><input name="description" maxlength="2000" defaultValue=${e.description} /></label>
    <fieldset><legend>${s("settings.color")}</legend><div class="row">${I.map(t=>a`<label class="choice">
      <input type="radio" name="color" value=${t} defaultChecked=${(e.color??"")===t} />
      <span class="ns" data-color=${t||void 0}>${s(`color.${t||"none"}`)}</span></label>`)}</div></fieldset>
    <label class="choice"><input type="checkbox" name="review" checked=${o} onChange=${t=>r(t.target.checked)} disabled=${!B.value?.signInRequired&&!e.review} />
      ${s("settings.review")}</label>
    <label class="choice nested"><input type="checkbox" name="overlays" disabled=${!o} defaultChecked=${e.reviewOverlays||!e.review} />${s("settings.overlays")}</label>
    ${e.reviewEndAskedBy&&a`<p class="quiet">${s("settings.review.asked",{who:e.reviewEndAskedBy})}</p>`}
    <label class="choice"><input type="checkbox" name="planned" checked=${l.stepped} onChange=${t=>i({...l,stepped:t.target.checked})} />${s("settings.plan")}</label>
    ${l.stepped&&a`<${D} form=${l} onChange=${i} />`}
    <label class="choice"><input type="checkbox" name="required" defaultChecked=${e.rolloutRequired} />${s("settings.required")}</label>
    <label class="choice"><input type="checkbox" name="auditReads" defaultChecked=${e.auditReads} />${s("settings.auditReads")}</label>
    <details><summary>${s("settings.limits")}</summary><div class="question">${b.map(t=>a`<label class="field"><span>${s(`settings.${t}`)}</span>
      <input name=${t} type="number" min="0" defaultValue=${e[t]||""} placeholder=${s(`settings.${t}.none`)} /></label>`)}</div></details>`}function F({ns:e,onClose:l}){const[i,o]=c(null),[r,t]=c(null),[d,m]=c(null),v=d??R(i?.rolloutPlan);w(()=>{S(e).then(o,t)},[]);const{submit:h,busy:f,error:g}=q(async y=>{const n=y.target.elements,k=await C(e,{version:i.version,description:n.description.value.trim(),color:n.color.value,review:n.review.checked,reviewOverlays:n.overlays.checked,auditReads:n.auditReads.checked,rolloutRequired:n.required.checked,...d&&{rolloutPlan:O(d)??null},...Object.fromEntries(b.map(p=>[p,Number(n[p].value)]))});await x(),E(s(k.reviewEndAskedBy?"settings.kept.review":"settings.kept",{ns:e}))},l),u=g??r;return a`<${$} small title=${s("settings.title",{ns:e})} onClose=${l}><form onSubmit=${h}>
    ${i?a`<${V} settings=${i} plan=${v} onPlan=${m} />`:!r&&a`<${A} rows=${4} />`}
    ${u&&a`<div class="banner bad" role="alert">${u.message}</div>`}
    <div class="actions"><button type="button" onClick=${l}>${s("cancel")}</button>
      <button class="primary" type="submit" disabled=${f||!i}>${s("access.save")}</button></div></form></${$}>`}export{F as SettingsDialog};
