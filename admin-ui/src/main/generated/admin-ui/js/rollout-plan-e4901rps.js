import{html as o}from"../vendor/ui.js";import{d4 as $,t as l,U as u,c as h,d5 as b,b2 as v,d6 as m,b1 as g,b0 as w}from"./app.js";import{a as S}from"./recipients-nt54jao5.js";import{b as q,S as y}from"./home-774rbvn2.js";const k=5,x=24*u.hours,c=16,d=e=>w(e).slice(0,c);function I(e,s,n,t){const a=n?.steps.length>0&&s.length>0,i={...n,...t&&{override:t,comment:"preview"}},{answer:p,error:r}=h(a?()=>b(e,s,i):null,k,[n,t,s]);return{answer:p,error:r,ready:!a||!!(p&&!r)}}function P({preview:{answer:e,error:s},confirms:n}){if(s)return o`<p class="banner bad" role="alert">${s.message}</p>`;if(!e)return null;const{reach:t,holdMs:a}=e;return o`<div class="part" id="steps-preview"><${y} rollout=${e} /><p class="quiet">${l("rollout.preview",{time:v(t.steps.length*a)})}</p></div>
    ${!t.total&&o`<p class="banner warn">${l("rollout.unobserved")}</p>`}
    ${n&&t.firstStepReachesAll&&t.total>1&&o`<${S} name="uncanaried" text=${l("rollout.noCanary",{n:t.total})} />`}`}function M({form:e,onChange:s,children:n}){const t=i=>p=>s({...e,[i]:p.target.value}),a=$(e.steps);return o`<div class="audience">
    <div class="question">
      <label class="field"><span>${l("rollout.steps")}</span>
        <input name="steps" required autocomplete="off" aria-describedby="steps-hint" aria-invalid=${String(!a)} value=${e.steps} onInput=${t("steps")}
          ref=${i=>{i?.setCustomValidity(a?"":l("rollout.steps.invalid"))}} /></label>
      <div class="hold"><label class="field"><span>${l("rollout.hold")}</span>
          <input name="hold" type="number" required min="1" max=${x/u[e.unit]} step="any" value=${e.hold} onInput=${t("hold")} /></label>
        <select name="unit" aria-label=${l("rollout.unit")} value=${e.unit} onChange=${t("unit")}>
          ${Object.keys(u).map(i=>o`<option value=${i}>${l(`rollout.unit.${i}`)}</option>`)}</select></div>
      <label class="field"><span>${l("rollout.harm")}</span>
        <select name="harm" value=${e.onHarm} onChange=${t("onHarm")}>
          <option value="rollback">${l("rollout.harm.rollback")}</option><option value="pause">${l("rollout.pause")}</option></select></label>
    </div>
    <p id="steps-hint" class="quiet">${l("rollout.steps.invalid")}</p>
    ${e.exclude.length>0&&o`<p class="quiet">${q(e.exclude)}</p>`}
    ${n}
  </div>`}function C({form:e,onChange:s}){const n=a=>s({...e,scheduled:a.target.checked,at:e.at||d(Date.now()+u.hours)}),t=e.at&&!m(e.at);return o`<div class="row schedule">
    <label class="choice"><input type="checkbox" name="scheduled" checked=${e.scheduled} onChange=${n} />${l("rollout.later")}</label>
    ${e.scheduled&&o`<label class="choice"><input type="datetime-local" name="start" required aria-label=${l("rollout.time")} min=${d(Date.now()+u.minutes)}
        ref=${a=>{a?.setCustomValidity(t?l("rollout.time.skipped"):"")}} step=${e.at.length>c?"any":60} value=${e.at} onInput=${a=>s({...e,at:a.target.value})} /><span class="quiet">${g()}</span></label>
      <span class=${t?"banner bad":"quiet"} role="status">${l(t?"rollout.time.skipped":"rollout.later.note")}</span>`}
  </div>`}export{P,M as S,C as a,I as u};
