import{html as i}from"../vendor/ui.js";import{d5 as $,t,U as u,c as h,d6 as v,b2 as b,d7 as m,b1 as g,b0 as w}from"./app.js";import{a as k}from"./recipients-er01ssg2.js";import{e as S,S as q,a as y}from"./home-i0xss4k3.js";const x=5,I=24*u.hours,p=16,d=e=>w(e).slice(0,p);function P(e,s,o,l){const a=o?.steps.length>0&&s.length>0,n={...o,...l&&{override:l,comment:"preview"}},{answer:r,error:c}=h(a?()=>v(e,s,n):null,x,[o,l,s]);return{answer:r,error:c,ready:!a||!!(r&&!c)}}function f({preview:{answer:e,error:s},confirms:o}){if(s)return i`<p class="banner bad" role="alert">${s.message}</p>`;if(!e)return null;const{reach:l,holdMs:a}=e;return i`<div class="part" id="steps-preview"><${q} rollout=${e} /><p class="quiet">${t("rollout.preview",{time:b(l.steps.length*a)})}</p>
    <${y} rollout=${e} /></div>
    ${!l.total&&i`<p class="banner warn">${t(e.allowUnverified?"rollout.unobserved.allowed":"rollout.unobserved")}</p>`}
    ${o&&l.firstStepReachesAll&&l.total>1&&i`<${k} name="uncanaried" text=${t("rollout.noCanary",{n:l.total})} />`}`}function C({form:e,onChange:s,children:o}){const l=n=>r=>s({...e,[n]:r.target.value}),a=$(e.steps);return i`<div class="audience">
    <div class="question">
      <label class="field"><span>${t("rollout.steps")}</span>
        <input name="steps" required autocomplete="off" aria-describedby="steps-hint" aria-invalid=${String(!a)} value=${e.steps} onInput=${l("steps")}
          ref=${n=>{n?.setCustomValidity(a?"":t("rollout.steps.invalid"))}} /></label>
      <div class="hold"><label class="field"><span>${t("rollout.hold")}</span>
          <input name="hold" type="number" required min="1" max=${I/u[e.unit]} step="any" value=${e.hold} onInput=${l("hold")} /></label>
        <select name="unit" aria-label=${t("rollout.unit")} value=${e.unit} onChange=${l("unit")}>
          ${Object.keys(u).map(n=>i`<option value=${n}>${t(`rollout.unit.${n}`)}</option>`)}</select></div>
      <label class="field"><span>${t("rollout.harm")}</span>
        <select name="harm" value=${e.onHarm} onChange=${l("onHarm")}>
          <option value="rollback">${t("rollout.harm.rollback")}</option><option value="pause">${t("rollout.pause")}</option></select></label>
    </div>
    <p id="steps-hint" class="quiet">${t("rollout.steps.invalid")}</p>
    <label class="choice"><input type="checkbox" name="unverified" checked=${!!e.allowUnverified}
      onChange=${n=>s({...e,allowUnverified:n.target.checked})} />${t("rollout.plan.unverified")}</label>
    ${e.exclude.length>0&&i`<p class="quiet">${S(e.exclude)}</p>`}
    ${o}
  </div>`}function M({form:e,onChange:s}){const o=a=>s({...e,scheduled:a.target.checked,at:e.at||d(Date.now()+u.hours)}),l=e.at&&!m(e.at);return i`<div class="row schedule">
    <label class="choice"><input type="checkbox" name="scheduled" checked=${e.scheduled} onChange=${o} />${t("rollout.later")}</label>
    ${e.scheduled&&i`<label class="choice"><input type="datetime-local" name="start" required aria-label=${t("rollout.time")} min=${d(Date.now()+u.minutes)}
        ref=${a=>{a?.setCustomValidity(l?t("rollout.time.skipped"):"")}} step=${e.at.length>p?"any":60} value=${e.at} onInput=${a=>s({...e,at:a.target.value})} /><span class="quiet">${g()}</span></label>
      <span class=${l?"banner bad":"quiet"} role="status">${t(l?"rollout.time.skipped":"rollout.later.note")}</span>`}
  </div>`}export{f as P,C as S,M as a,P as u};
