import{html as i}from"../vendor/ui.js";import{bk as $,t as l,bl as u,a8 as h,bm as v,bn as b,bo as m,bp as g,bq as w}from"./app.js";import"../vendor/diff.js";import{a as k}from"./recipients-ikjsoaop.js";import{e as q,S,C as y}from"./home-e2uopij8.js";const x=5,P=24*u.hours,c=16,d=e=>w(e).slice(0,c);function C(e,a,s,t){const n=s?.steps.length>0&&a.length>0,o={...s,...t&&{override:t,comment:"preview"}},{answer:r,error:p}=h(n?()=>v(e,a,o):null,x,[s,t,a]);return{answer:r,error:p,ready:!n||!!(r&&!p)}}function I({preview:{answer:e,error:a}}){if(a||!e)return null;const{reach:s,holdMs:t}=e;return i`<div class="part" id="steps-preview"><${S} rollout=${e} /><p class="quiet">${l("rollout.preview",{time:b(s.steps.length*t)})}</p>
    <${y} rollout=${e} /></div>`}function f({preview:{answer:e,error:a},confirms:s}){if(!e||a&&s)return null;const{reach:t}=e;return i`${!t.total&&i`<p class="banner warn">${l(e.allowUnverified?"rollout.unobserved.allowed":"rollout.unobserved")}</p>`}
    ${s&&t.firstStepReachesAll&&t.total>1&&i`<${k} name="uncanaried" text=${l("rollout.noCanary",{n:t.total})} />`}`}function M({form:e,onChange:a,children:s}){const t=o=>r=>a({...e,[o]:r.target.value}),n=$(e.steps);return i`<div class="audience">
    <div class="question">
      <label class="field"><span>${l("rollout.steps")}</span>
        <input name="steps" required autocomplete="off" aria-describedby="steps-hint" aria-invalid=${String(!n)} value=${e.steps} onInput=${t("steps")}
          ref=${o=>{o?.setCustomValidity(n?"":l("rollout.steps.invalid"))}} /></label>
      <div class="hold"><label class="field"><span>${l("rollout.hold")}</span>
          <input name="hold" type="number" required min="1" max=${P/u[e.unit]} step="any" value=${e.hold} onInput=${t("hold")} /></label>
        <select name="unit" aria-label=${l("rollout.unit")} value=${e.unit} onChange=${t("unit")}>
          ${Object.keys(u).map(o=>i`<option value=${o}>${l(`rollout.unit.${o}`)}</option>`)}</select></div>
      <label class="field"><span>${l("rollout.harm")}</span>
        <select name="harm" value=${e.onHarm} onChange=${t("onHarm")}>
          <option value="rollback">${l("rollout.harm.rollback")}</option><option value="pause">${l("rollout.pause")}</option></select></label>
    </div>
    <p id="steps-hint" class="quiet">${l("rollout.steps.invalid")}</p>
    <label class="choice"><input type="checkbox" name="unverified" checked=${!!e.allowUnverified}
      onChange=${o=>a({...e,allowUnverified:o.target.checked})} />${l("rollout.plan.unverified")}</label>
    ${e.exclude.length>0&&i`<p class="quiet">${q(e.exclude)}</p>`}
    ${s}
  </div>`}function E({form:e,onChange:a}){const s=n=>a({...e,scheduled:n.target.checked,at:e.at||d(Date.now()+u.hours)}),t=e.at&&!m(e.at);return i`<div class="row schedule">
    <label class="choice"><input type="checkbox" name="scheduled" checked=${e.scheduled} onChange=${s} />${l("rollout.later")}</label>
    ${e.scheduled&&i`<label class="choice"><input type="datetime-local" name="start" required aria-label=${l("rollout.time")} min=${d(Date.now()+u.minutes)}
        ref=${n=>{n?.setCustomValidity(t?l("rollout.time.skipped"):"")}} step=${e.at.length>c?"any":60} value=${e.at} onInput=${n=>a({...e,at:n.target.value})} /><span class="quiet">${g()}</span></label>
      <span class=${t?"banner bad":"quiet"} role="status">${l(t?"rollout.time.skipped":"rollout.later.note")}</span>`}
  </div>`}export{I as P,M as S,f as a,E as b,C as u};
