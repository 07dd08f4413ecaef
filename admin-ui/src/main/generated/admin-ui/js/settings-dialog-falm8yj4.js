import{useState as c,useEffect as w,html as a}from"../vendor/ui.js";import{a1 as q,W as R,ap as O,aJ as S,Y as C,aK as x,M as B,t as s,G as b,S as E,e as D}from"./app.js";import"../vendor/diff.js";import{S as A}from"./rollout-plan-lrm0d1ho.js";import"./recipients-ikjsoaop.js";import"./config-ihypgkso.js";import"./home-e2uopij8.js";const I=["","red","orange","yellow","green","blue","purple"],v=["releases","releaseDays","revisions","revisionDays","nodes","bytes"];function F({settings:e,plan:l,onPlan:i}){const[d,u]=c(!!e.review),[r,n]=c(!!e.rolloutRequired);return a`
    <label class="field"><span>${s("settings.description")}</span><input name="description" maxlength="2000" defaultValue=${e.description} /></label>
    <fieldset><legend>${s("settings.color")}</legend><div class="row">${I.map(t=>a`<label class="choice">
      <input type="radio" name="color" value=${t} defaultChecked=${(e.color??"")===t} />
      <span class="ns" data-color=${t||void 0}>${s(`color.${t||"none"}`)}</span></label>`)}</div></fieldset>
    <label class="choice"><input type="checkbox" name="review" checked=${d} onChange=${t=>u(t.target.checked)} disabled=${!D.value?.signInRequired&&!e.review} />
      ${s("settings.review")}</label>
    <label class="choice nested"><input type="checkbox" name="overlays" disabled=${!d} defaultChecked=${e.reviewOverlays||!e.review} />${s("settings.overlays")}</label>
    ${e.reviewEndAskedBy&&a`<p class="quiet">${s("settings.review.asked",{who:e.reviewEndAskedBy})}</p>`}
    <label class="choice"><input type="checkbox" name="planned" checked=${l.stepped} onChange=${t=>i({...l,stepped:t.target.checked})} />${s("settings.plan")}</label>
    ${l.stepped&&a`<${A} form=${l} onChange=${i} />`}
    <label class="choice"><input type="checkbox" name="required" checked=${r} onChange=${t=>n(t.target.checked)} />${s("settings.required")}</label>
    <label class="choice nested"><input type="checkbox" name="rolloutOverlays" disabled=${!r} defaultChecked=${e.rolloutOverlays??!0} />${s("settings.required.overlays")}</label>
    ${!r&&e.rolloutRequiredBecauseOf&&a`<p class="quiet">${s("settings.required.inherited",{ns:e.rolloutRequiredBecauseOf})}</p>`}
    <label class="choice"><input type="checkbox" name="auditReads" defaultChecked=${e.auditReads} />${s("settings.auditReads")}</label>
    <details><summary>${s("settings.limits")}</summary><div class="question">${v.map(t=>a`<label class="field"><span>${s(`settings.${t}`)}</span>
      <input name=${t} type="number" min="0" defaultValue=${e[t]||""} placeholder=${s(`settings.${t}.none`)} /></label>`)}</div></details>`}function L({ns:e,onClose:l}){const[i,d]=c(null),[u,r]=c(null),[n,t]=c(null),m=n??q(i?.rolloutPlan);w(()=>{R(e).then(d,r)},[]);const{submit:h,busy:y,error:f}=O(async k=>{const o=k.target.elements,g=await S(e,{version:i.version,description:o.description.value.trim(),color:o.color.value,review:o.review.checked,reviewOverlays:o.overlays.checked,auditReads:o.auditReads.checked,rolloutRequired:o.required.checked,...n&&{rolloutPlan:C(n)??null},rolloutOverlays:o.rolloutOverlays.checked,...Object.fromEntries(v.map($=>[$,Number(o[$].value)]))});await x(),B(s(g.reviewEndAskedBy?"settings.kept.review":"settings.kept",{ns:e}))},l),p=f??u;return a`<${b} small title=${s("settings.title",{ns:e})} onClose=${l}><form onSubmit=${h}>
    ${i?a`<${F} settings=${i} plan=${m} onPlan=${t} />`:!u&&a`<${E} rows=${4} />`}
    ${p&&a`<div class="banner bad" role="alert">${p.message}</div>`}
    <div class="actions"><button type="button" onClick=${l}>${s("cancel")}</button>
      <button class="primary" type="submit" disabled=${y||!i}>${s("access.save")}</button></div></form></${b}>`}export{L as SettingsDialog};
