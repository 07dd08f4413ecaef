import{useState as n,useEffect as w,html as a}from"../vendor/ui.js";import{$ as q,T as O,aj as R,aB as S,W as C,aC as B,K as x,t,E as m,S as E,f as D}from"./app.js";import{S as A}from"./rollout-plan-c5nl3xl6.js";import"./recipients-jew1efju.js";import"./config-iffn9dgc.js";import"./home-d02aivyz.js";const I=["","red","orange","yellow","green","blue","purple"],h=["releases","releaseDays","revisions","revisionDays","nodes","bytes"];function j({settings:e,plan:o,onPlan:l}){const[d,u]=n(!!e.review),[r,c]=n(!!e.rolloutRequired),[$,p]=n(!!e.rolloutOverlays);return a`
    <label class="field"><span>${t("settings.description")}</span><input name="description" maxlength="2000" defaultValue=${e.description} /></label>
    <fieldset><legend>${t("settings.color")}</legend><div class="row">${I.map(s=>a`<label class="choice">
      <input type="radio" name="color" value=${s} defaultChecked=${(e.color??"")===s} />
      <span class="ns" data-color=${s||void 0}>${t(`color.${s||"none"}`)}</span></label>`)}</div></fieldset>
    <label class="choice"><input type="checkbox" name="review" checked=${d} onChange=${s=>u(s.target.checked)} disabled=${!D.value?.signInRequired&&!e.review} />
      ${t("settings.review")}</label>
    <label class="choice nested"><input type="checkbox" name="overlays" disabled=${!d} defaultChecked=${e.reviewOverlays||!e.review} />${t("settings.overlays")}</label>
    ${e.reviewEndAskedBy&&a`<p class="quiet">${t("settings.review.asked",{who:e.reviewEndAskedBy})}</p>`}
    <label class="choice"><input type="checkbox" name="planned" checked=${o.stepped} onChange=${s=>l({...o,stepped:s.target.checked})} />${t("settings.plan")}</label>
    ${o.stepped&&a`<${A} form=${o} onChange=${l} />`}
    <label class="choice"><input type="checkbox" name="required" checked=${r} onChange=${s=>c(s.target.checked)} />${t("settings.required")}</label>
    <label class="choice nested"><input type="checkbox" name="rolloutOverlays" disabled=${!r} checked=${$} onChange=${s=>p(s.target.checked)} />${t("settings.required.overlays")}</label>
    ${r&&!$&&a`<p class="banner warn" id="uncovered" role="status">${t("settings.required.uncovered")}</p>`}
    ${!r&&e.rolloutRequiredBecauseOf&&a`<p class="quiet">${t("settings.required.inherited",{ns:e.rolloutRequiredBecauseOf})}</p>`}
    <label class="choice"><input type="checkbox" name="auditReads" defaultChecked=${e.auditReads} />${t("settings.auditReads")}</label>
    <details><summary>${t("settings.limits")}</summary><div class="question">${h.map(s=>a`<label class="field"><span>${t(`settings.${s}`)}</span>
      <input name=${s} type="number" min="0" defaultValue=${e[s]||""} placeholder=${t(`settings.${s}.none`)} /></label>`)}</div></details>`}function F({ns:e,onClose:o}){const[l,d]=n(null),[u,r]=n(null),[c,$]=n(null),p=c??q(l?.rolloutPlan);w(()=>{O(e).then(d,r)},[]);const{submit:s,busy:y,error:k}=R(async f=>{const i=f.target.elements,g=await S(e,{version:l.version,description:i.description.value.trim(),color:i.color.value,review:i.review.checked,reviewOverlays:i.overlays.checked,auditReads:i.auditReads.checked,rolloutRequired:i.required.checked,...c&&{rolloutPlan:C(c)??null},...i.rolloutOverlays.checked!==!!l.rolloutOverlays&&{rolloutOverlays:i.rolloutOverlays.checked},...Object.fromEntries(h.map(b=>[b,Number(i[b].value)]))});await B(),x(t(g.reviewEndAskedBy?"settings.kept.review":"settings.kept",{ns:e}))},o),v=k??u;return a`<${m} small title=${t("settings.title",{ns:e})} onClose=${o}><form onSubmit=${s}>
    ${l?a`<${j} settings=${l} plan=${p} onPlan=${$} />`:!u&&a`<${E} rows=${4} />`}
    ${v&&a`<div class="banner bad" role="alert">${v.message}</div>`}
    <div class="actions"><button type="button" onClick=${o}>${t("cancel")}</button>
      <button class="primary" type="submit" disabled=${y||!l}>${t("access.save")}</button></div></form></${m}>`}export{F as SettingsDialog};
