import{html as i}from"../vendor/ui.js";import{dg as $,t as l,U as u,c as h,dh as v,b6 as b,di as m,b5 as g,b4 as w}from"./app.js";import{a as k}from"./recipients-pdigsph7.js";import{f as S,S as q,a as y}from"./home-k8e2mjjy.js";const x=5,I=24*u.hours,p=16,d=e=>w(e).slice(0,p);function P(e,s,n,t){const a=n?.steps.length>0&&s.length>0,o={...n,...t&&{override:t,comment:"preview"}},{answer:c,error:r}=h(a?()=>v(e,s,o):null,x,[n,t,s]);return{answer:c,error:r,ready:!a||!!(c&&!r)}}function f({preview:{answer:e,error:s},confirms:n}){if(s||!e)return null;const{reach:t,holdMs:a}=e;return i`<div class="part" id="steps-preview"><${q} rollout=${e} /><p class="quiet">${l("rollout.preview",{time:b(t.steps.length*a)})}</p>
    <${y} rollout=${e} /></div>
    ${!t.total&&i`<p class="banner warn">${l(e.allowUnverified?"rollout.unobserved.allowed":"rollout.unobserved")}</p>`}
    ${n&&t.firstStepReachesAll&&t.total>1&&i`<${k} name="uncanaried" text=${l("rollout.noCanary",{n:t.total})} />`}`}function C({form:e,onChange:s,children:n}){const t=o=>c=>s({...e,[o]:c.target.value}),a=$(e.steps);return i`<div class="audience">
    <div class="question">
      <label class="field"><span>${l("rollout.steps")}</span>
        <input name="steps" required autocomplete="off" aria-describedby="steps-hint" aria-invalid=${String(!a)} value=${e.steps} onInput=${t("steps")}
          ref=${o=>{o?.setCustomValidity(a?"":l("rollout.steps.invalid"))}} /></label>
      <div class="hold"><label class="field"><span>${l("rollout.hold")}</span>
          <input name="hold" type="number" required min="1" max=${I/u[e.unit]} step="any" value=${e.hold} onInput=${t("hold")} /></label>
        <select name="unit" aria-label=${l("rollout.unit")} value=${e.unit} onChange=${t("unit")}>
          ${Object.keys(u).map(o=>i`<option value=${o}>${l(`rollout.unit.${o}`)}</option>`)}</select></div>
      <label class="field"><span>${l("rollout.harm")}</span>
        <select name="harm" value=${e.onHarm} onChange=${t("onHarm")}>
          <option value="rollback">${l("rollout.harm.rollback")}</option><option value="pause">${l("rollout.pause")}</option></select></label>
    </div>
    <p id="steps-hint" class="quiet">${l("rollout.steps.invalid")}</p>
    <label class="choice"><input type="checkbox" name="unverified" checked=${!!e.allowUnverified}
      onChange=${o=>s({...e,allowUnverified:o.target.checked})} />${l("rollout.plan.unverified")}</label>
    ${e.exclude.length>0&&i`<p class="quiet">${S(e.exclude)}</p>`}
    ${n}
  </div>`}function M({form:e,onChange:s}){const n=a=>s({...e,scheduled:a.target.checked,at:e.at||d(Date.now()+u.hours)}),t=e.at&&!m(e.at);return i`<div class="row schedule">
    <label class="choice"><input type="checkbox" name="scheduled" checked=${e.scheduled} onChange=${n} />${l("rollout.later")}</label>
    ${e.scheduled&&i`<label class="choice"><input type="datetime-local" name="start" required aria-label=${l("rollout.time")} min=${d(Date.now()+u.minutes)}
        ref=${a=>{a?.setCustomValidity(t?l("rollout.time.skipped"):"")}} step=${e.at.length>p?"any":60} value=${e.at} onInput=${a=>s({...e,at:a.target.value})} /><span class="quiet">${g()}</span></label>
      <span class=${t?"banner bad":"quiet"} role="status">${l(t?"rollout.time.skipped":"rollout.later.note")}</span>`}
  </div>`}export{f as P,C as S,M as a,P as u};
