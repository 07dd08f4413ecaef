import{useMemo as oe,html as s,useState as L,useEffect as ae}from"../vendor/ui.js";import{H as R,c as h,bf as ne,t as o,h as j,bg as f,bh as P,bi as le,b2 as F,ap as x,V as C,j as g,bj as ie,g as U,n as w,l as v,b1 as ce,b0 as re,as as $e,aD as W,bk as de,O as ue,bl as me,Q as ke,R as B,f as m,bm as pe,bn as b,X as he,a0 as be,bo as M,bp as E,bq as fe,br as ge,m as we,C as ve,s as Me,k as ye,bs as Se,bt as qe,bu as Te}from"./app.js";const He=10;function z(){const e=R("read","server").allowed,{answer:t}=h(e?ne:null,He,[e]);return oe(()=>new Map((t?.sessions??[]).map(n=>[n.id,n])),[t])}const De=4e3,Le=.4;function Re(e,t,n){const a=e.flatMap(r=>[r.startMs??r.requestedMs,r.endMs??t]).concat(n?[n.from,Math.min(t,n.to)]:[]),i=Math.max(...a);return{from:Math.min(...a,i-De),to:i}}function G(e,t,n){if(n<e.from||t>e.to)return null;const[a,i]=[t,n].map(l=>100*Math.min(1,Math.max(0,(l-e.from)/(e.to-e.from)))),r=Math.max(Le,i-a);return{x:`${Math.min(a,100-r)}%`,width:`${r}%`}}function xe(e,t,n){const a=[...new Set(e.map(t))],i=(a.length>n?a.slice(0,n-1):a).sort(),r=e.filter(l=>!i.includes(t(l)));return[...i.map(l=>({label:l,holds:e.filter(c=>t(c)===l)})),...r.length?[{label:null,holds:r}]:[]]}const Ce=10,Ee=[0,.25,.5,.75,1],O=e=>e.owner||e.session;function K(e){return e.lost?"lost":e.durationMs===null?"uncertain":"held"}function S({span:e,from:t,to:n,kind:a,title:i="",y:r=0,height:l=24}){const c=G(e,t,n);return c&&s`<rect class=${`hold-${a}`} ...${c} y=${r} height=${l} rx=${r?2:0}>${i&&s`<title>${i}</title>`}</rect>`}const Oe=e=>[e.name,O(e),e.startMs!==null&&f(e.startMs),e.durationMs!==null&&P(e.durationMs),o(`holds.outcome.${e.outcome}`)].filter(Boolean).join(" · ");function Ae({history:e,span:t,selected:n,labelOf:a}){const i=l=>s`<svg width="100%" height="24">
    ${e.gaps.map(c=>s`<${S} span=${t} from=${c.fromMs} to=${c.toMs} kind="gap" title=${o(`holds.gap.${c.reason}`)} />`)}
    ${n&&s`<${S} span=${t} ...${n} kind="selected" />`}
    ${l.filter(c=>c.waitMs).map(c=>s`<${S} span=${t} from=${c.requestedMs} to=${c.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...l].sort((c,d)=>c.lost-d.lost).map(c=>s`<${S} span=${t} from=${c.startMs??c.requestedMs} to=${c.endMs??e.nowMs}
      kind=${K(c)} title=${Oe(c)} y=${c.lost?2:6} height=${c.lost?20:12} />`)}
  </svg>`,r=new Set([...e.holds.map(K),e.holds.some(l=>l.waitMs)&&"waiting",e.gaps.some(l=>G(t,l.fromMs,l.toMs))&&"gap",n&&"selected"]);return s`<div class="hold-timeline" role="img" aria-label=${o("holds.timeline")}>
    ${xe(e.holds,a,Ce).map(({label:l,holds:c})=>s`<bdi title=${l}>${l??o("holds.others")}</bdi>${i(c)}`)}
    <div class="hold-axis">${Ee.map(l=>s`<span>${j(t.from+l*(t.to-t.from))}</span>`)}</div>
    <div class="hold-legend">${["held","lost","waiting","uncertain","gap","selected"].filter(l=>r.has(l)).map(l=>s`<span class=${`hold-${l}`}>${o(`holds.legend.${l}`)}</span>`)}</div>
  </div>`}const A=({lock:e})=>e.kind==="ELECTION"?s` <span class="badge flat">${o("locks.election")}</span>`:e.kind==="OTHER"?s` <span class="badge flat">${o("locks.other")}</span>`:null,y=({names:e,last:t})=>s`<thead><tr>
  ${e.map(n=>s`<th scope="col">${o(`locks.${n}`)}</th>`)}
  ${t&&s`<th scope="col"><span class="unseen">${t}</span></th>`}</tr></thead>`;function V({entry:e,answer:t,at:n}){return e.heldSinceMs?s`<${x} ms=${e.heldSinceMs} now=${t.nowMs} at=${n} />`:t.knownSinceMs?s`<span class="whole">${o("locks.before",{time:j(t.knownSinceMs)})}</span>`:"–"}function Q({entry:e,answer:t,at:n}){const a=e.minHoldUntilMs?e.minHoldUntilMs-t.nowMs-Math.max(0,le.value-n):0;return a>0?s` <span class="badge flat">${o("locks.minHold",{time:F(a)})}</span>`:null}const q=({token:e})=>s`<td class="mono" data-label=${o("locks.token")} title=${e&&`0x${BigInt(e).toString(16)}`}>${e}</td>`,I=6e4,T={minute:0,hour:60*I,day:1440*I},N=3,Y=e=>e===null?"–":P(e);function Ie({hold:e,named:t}){const n=e.lost?"bad":{HELD:"ok",UNKNOWN:"warn"}[e.outcome]??"flat";return s`<tr>
    ${t&&s`<td class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></td>`}
    <th scope="row" class="long" title=${`${o("locks.session")} ${e.session}`}><bdi>${O(e)}</bdi>${e.mode==="READER"&&s` <span class="badge flat">${o("locks.mode.READER")}</span>`}</th>
    <td>${e.startMs===null?o("holds.after",{time:f(e.requestedMs)}):f(e.startMs)}</td>
    <td data-label=${o("locks.duration")}>${Y(e.durationMs)}</td>
    <td data-label=${o("locks.wait")}>${Y(e.waitMs)}</td>
    <${q} token=${e.token} />
    <td><span class=${`badge ${n}`}>${o(`holds.outcome.${e.outcome}`)}</span></td>
  </tr>`}function Ne({history:{gaps:e,servers:t}}){const n=a=>s`<p>${o(a.fromMs?"holds.missing":"holds.missing.before",{from:f(a.fromMs),to:f(a.toMs),reason:o(`holds.gap.${a.reason}`)})}</p>`;return e.length>0&&s`<div class="banner warn" id="history-gaps"><div>
    ${e.length>N&&s`<details><summary>${o("holds.missing.earlier")}</summary>${e.slice(0,-N).map(n)}</details>`}
    ${e.slice(-N).map(n)}
    <p>${o("holds.server",{id:t.join(", ")})}</p>
  </div></div>`}function _e({atMs:e,around:t,lost:n}){const a=r=>w({...r,before:""},!0),i=({target:r})=>r.validity.valid&&a({at:r.value&&new Date(r.value).toISOString()});return s`<div class="row">
    <label class="choice">${o("holds.at")}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${ce()}
      defaultValue=${e?re(e):""} onInput=${i} /></label>
    <select aria-label=${o("holds.period")} disabled=${!e} value=${t} onChange=${r=>a({around:r.target.value})}>
      ${Object.keys(T).map(r=>s`<option value=${r}>${o(`holds.around.${r}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${n} onChange=${r=>a({lost:r.target.checked?"true":""})} />${o("holds.lost")}</label>
  </div>`}function X({path:e}){const{query:t}=g.value,n=Date.parse(t.get("at")??""),a=Object.keys(T).find(d=>d===t.get("around"))??"minute",i=n?{from:n,to:n+I-1}:null,r={path:e,lost:t.has("lost"),before:t.get("before"),fromMs:i&&i.from-T[a],toMs:i&&i.to+T[a]},{answer:l,error:c}=h(()=>ie(r),e&&!i?5:30,[r]);return s`<section class="panel" id="lock-history">
    <div class="heading"><h2>${o(e?"holds.title":"holds.all")}</h2><${_e} atMs=${n} around=${a} lost=${r.lost} /></div>
    ${c&&s`<div class="banner bad" role="alert">${c.status===404?o("holds.unsupported"):c.message}</div>`}
    ${l?s`<${Ne} history=${l} />`:!c&&s`<${U} />`}
    ${l?.holds.length===0&&s`<p class="empty">${o("holds.none")}</p>`}
    ${l?.holds.length>0&&s`
      <${Ae} history=${l} span=${Re(l.holds,l.nowMs,i)} selected=${i} labelOf=${e?O:d=>d.name} />
      <div class="scroll" role="group" tabindex="0" aria-label=${o("holds.title")}><table class="stacked">
        <${y} names=${[...e?[]:["name"],"holder","granted.long","duration","wait","token","outcome"]} />
        <tbody>${l.holds.map(d=>s`<${Ie} key=${d.token+d.path} hold=${d} named=${!e} />`)}</tbody>
      </table></div>`}
    <div class="row">
      ${r.before&&s`<button type="button" onClick=${()=>w({before:""})}>${o("holds.newest")}</button>`}
      ${l?.next&&s`<button type="button" onClick=${()=>w({before:l.next})}>${o("holds.older")}</button>`}
    </div>
  </section>`}function je(e){e.preventDefault();const t=e.target.elements.lock.value.trim();location.hash=v("locks",t.startsWith("/")?t:`/locks/${t}`)}function Pe(){return C(o("holds.title"),o("locks.title")),s`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <div class="heading"><h1>${o("holds.title")}</h1>
      <form class="row" onSubmit=${je}>
        <input name="lock" size="32" required placeholder=${o("holds.name")} aria-label=${o("holds.name")} /><button type="submit">${o("holds.open")}</button>
      </form></div>
    <${X} path="" />
  </div>`}function Z(){const e=$e.value?.name;return s`<label class="field"><span>${o("sign.author")}</span>
    ${e?s`<output name="author">${e}</output>`:s`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${W.value}
        onInput=${t=>de(t.target.value)} />`}</label>`}function J({lock:e,entry:t,held:n,onClose:a,onDone:i}){const[r,l]=L(""),c=n?"take":"dequeue",d={name:e.name,owner:t.owner||t.session},{submit:$,busy:p,error:u}=ue(async()=>{await me({path:e.path,entry:t.entry,token:t.token,reason:r,waiterOnly:!n},W.value),ke(o(`locks.${c}.done`,d))},i);return s`<${B} small title=${o(`locks.${c}.title`,d)} onClose=${a}>
    <form onSubmit=${$}>
      <p>${o(`locks.${c}.text`,d)}</p>
      ${u&&s`<div class="banner bad" role="alert">${u.message}</div>`}
      <label class="field"><span>${o("locks.take.reason")}</span>
        <input name="reason" required maxlength="500" value=${r} onInput=${k=>l(k.target.value)} /></label>
      <${Z} />
      <div class="actions">
        <button type="button" onClick=${a}>${o("cancel")}</button>
        <button class="danger" type="submit" disabled=${p}>${o(`locks.${c}`)}</button>
      </div>
    </form>
  </${B}>`}function Fe({lock:e,holders:t,now:n}){if(e.held>1)return o("locks.told.several",{n:m(e.held)});const[a]=t;if(!a)return o("locks.told.nobody");if(a.mode==="DELAY")return o(a.minHoldUntilMs?"locks.told.minHold":"locks.told.lost",{owner:a.owner});const i={owner:a.owner.split(" · ")[0],time:a.heldSinceMs?F(n-a.heldSinceMs):""};return i.time?o("locks.told.since",i):o("locks.told.has",i)}const Ue=({lock:e,holders:t,now:n})=>s`<h2 id="told" class="verdict">${o(e.waiting?"locks.told.waiting":"locks.told.alone",{who:Fe({lock:e,holders:t,now:n}),n:m(e.waiting)})}</h2>`,We=({names:e})=>s`<h2>${e.length===2?o("deadlock.two",{one:e[0],two:e[1]}):o("deadlock.circle",{names:[...e,e[0]].join(" → ")})}</h2>`;function Be({place:e,entry:t,held:n,answer:a,at:i,onTake:r}){return s`<tr>
    <td>${e}</td>
    <td>${o(`locks.mode.${t.mode==="DELAY"&&t.minHoldUntilMs?"MIN_HOLD":t.mode}`)}<${Q} entry=${t} answer=${a} at=${i} /></td>
    <th scope="row">${t.owner||"–"}</th>
    <td class="mono" data-label=${o("locks.session")}>${t.session}</td>
    <${q} token=${t.token} />
    <td data-label=${o("locks.since.long")}><${x} ms=${t.sinceMs} now=${a.nowMs} at=${i} /></td>
    <td data-label=${o("locks.granted.long")}>${n?s`<${V} entry=${t} answer=${a} at=${i} />`:"–"}</td>
    <td class="row-actions">${r&&s`<button type="button" class=${n?"plain danger":"plain"} onClick=${r}
      aria-label=${o(n?"locks.take.of":"locks.dequeue.of",{owner:t.owner||t.session})}>${o(n?"locks.take":"locks.dequeue")}…</button>`}</td>
  </tr>`}function ze({path:e}){const[t,n]=L(null),a=R("administer",`path:${e}`).allowed,{answer:i,at:r,error:l,refresh:c}=h(()=>pe(e),1,[e]),d=z(),$=i?.locks[0],p=g.value.query.get("take")&&a&&$?.holders[0];if(ae(()=>{p&&(n({lock:$,entry:b([p],d)[0],held:!0}),w({take:""},!0))},[!!p]),C($?.name??e,o("locks.title")),!i)return s`<${he} title=${e} error=${l} />`;const u=(k,D,_)=>s`<${Be} key=${k.entry} place=${D} entry=${k} held=${_} answer=${i} at=${r}
    onTake=${a&&(()=>n({lock:$,entry:k,held:_}))} />`;return s`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <h1><span class="mono">${$?$.name:e}</span>${$&&s`<${A} lock=${$} />`}</h1>
    ${$&&s`<${Ue} lock=${$} holders=${b($.holders,d)} now=${i.nowMs} />`}
    ${l&&s`<div class="banner bad" role="alert">${l.message}</div>`}
    <section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
      ${!$&&s`<p class="empty">${o("locks.unused")}</p>`}
      ${$&&s`<table class="stacked">
        <${y} names=${["place","mode","owner","session","token","since.long","granted.long"]} last=${o("locks.actions")} />
        <tbody>
          ${b($.holders,d).map(k=>u(k,s`<span class="badge ok">${o("locks.holds")}</span>`,!0))}
          ${b($.queue,d).map((k,D)=>u(k,m(D+1),!1))}
        </tbody>
      </table>`}
      ${$&&$.waiting>$.queue.length&&s`<p class="quiet">${o("locks.more",{n:m($.waiting)})}</p>`}
    </section>
    <${X} path=${e} />
    ${t&&s`<${J} ...${t} onClose=${()=>n(null)}
      onDone=${()=>{n(null),c()}} />`}
  </div>`}const ee=e=>e.owner||e.session;function Ge({cycle:e}){const t=M(e);return s`<ol class="cycle">${e.map((n,a)=>s`<li><strong>${t[a]}</strong>
    <span>${o("deadlock.waits",{name:n.waitsFor.name})} →</span></li>`)}<li><strong>${t[0]}</strong></li></ol>`}function Ke({one:e,name:t,next:n,answer:a,at:i,onTake:r}){const{waitsFor:l}=e,c=()=>r({lock:l,entry:{entry:l.entry,token:l.token,owner:e.owner,session:e.session},held:!1});return s`<tr><th scope="row" title=${`${ee(e)} ${e.session}`}>${t}</th>
    <td data-label=${o("locks.deadlocks.holds")}><a class="mono" href=${v("locks",e.holds.path)}>${e.holds.name}</a></td>
    <td data-label=${o("locks.deadlocks.waits")}><a class="mono" href=${v("locks",l.path)}>${l.name}</a></td>
    <td><${x} ms=${e.sinceMs} now=${a.nowMs} at=${i} /></td>
    <td>${o("deadlock.frees",{owner:n,waiter:t,name:e.holds.name})}</td>
    <td class="row-actions">${r&&l.entry&&s`<button type="button" class="danger" onClick=${c}
      aria-label=${`${o("locks.dequeue")} ${ee(e)}`}>${o("locks.dequeue")}…</button>`}</td></tr>`}function Ve({certain:e,sessions:t,answer:n,at:a,onTake:i}){const r=n.deadlocks.filter(c=>!!c.certain===e).map(c=>b(c.cycle,t));if(r.length===0)return null;const l=m(r.length);return s`${e?s`<div class="banner bad" role="alert">${o("locks.deadlocks.long",{n:l})}</div>`:s`<div class="banner warn" role="status">${o("locks.deadlocks.possible",{n:l})}</div>`}
    ${r.map(c=>s`<${We} names=${M(c)} /><div class="part" key=${c[0].waitsFor.token}><${Ge} cycle=${c} /><table class="stacked">
      <${y} names=${["owner","deadlocks.holds","deadlocks.waits","since.held","deadlocks.frees"]} last=${o("locks.actions")} />
      <tbody>${c.map((d,$)=>s`<${Ke} one=${d} name=${M(c)[$]} next=${M(c).at($-1)} answer=${n} at=${a} onTake=${i} />`)}</tbody>
    </table></div>`)}`}function Qe({sessions:e,onTake:t}){const{answer:n,at:a}=h(be,1);return!n||n.deadlocks.length===0?null:s`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${o("locks.deadlocks")}>
    ${[!0,!1].map(i=>s`<${Ve} certain=${i} sessions=${e} answer=${n} at=${a} onTake=${t} />`)}
  </section>`}const H=200,te=3,Ye=6,se={locks:1e3,places:100},Xe=({lock:e})=>e.waiting===0?s`<span class="quiet">–</span>`:s`${m(e.waiting)}
  <span class="quiet small"> ${M(e.queue).join(", ")}</span>`;function Ze({lock:e,answer:t,at:n,onTake:a}){const[i]=e.holders;return s`<tr>
    <th scope="row" class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></th>
    <td data-label=${o("locks.holder")}>${i?i.owner||s`<span class="mono">${i.session}</span>`:"–"}${e.held>1&&s` <span class="quiet">+${m(e.held-1)}</span>`}</td>
    <td>${i&&s`<${V} entry=${i} answer=${t} at=${n} /><${Q} entry=${i} answer=${t} at=${n} />`}</td>
    <td data-label=${o("locks.waiting")}><${Xe} lock=${e} /></td>
    <${q} token=${i?.token} />
    <td class="row-actions">${i&&a&&s`<button type="button" class="plain danger" aria-label=${`${o("locks.release")} ${e.name}`}
      onClick=${()=>a({lock:e,entry:i,held:!0})}>${o("locks.release")}</button>`}</td>
  </tr>`}function Je({filter:e}){const{answer:t}=h(Se,5),n=t?.forcedReleases.filter(a=>qe(e,a.name,a.owner,a.session,a.token)||a.token===E(e))??[];return n.length?s`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${o("locks.taken")}><h2>${o("locks.taken")}</h2><table>
    <${y} names=${["taken.when","taken.action","name","owner","token","taken.by","taken.reason"]} />
    <tbody>${n.map(a=>s`<tr key=${a.zxid}>
      <td>${f(a.timeMs)}</td>
      <td>${o(a.held?"locks.take":"locks.dequeue")}</td>
      <td class="mono long">${a.name}</td>
      <td>${a.owner||a.session}</td><${q} token=${a.token} />
      <td>${a.author||"–"} <span class="quiet">${a.from}</span></td>
      <td>${a.reason}</td>
    </tr>`)}</tbody>
  </table></section>`:null}function et({answer:e,at:t,filter:n,sessions:a,onTake:i}){const r=e.locks.map(c=>({...c,holders:b(c.holders,a),queue:b(c.queue,a)})),l=Te(r,n,te);return s`<section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
    ${e.locks.length===0&&s`<p class="empty">${o("locks.none")}</p>`}
    ${e.locks.length>0&&s`<table id="locks" class="stacked">
      <${y} names=${["name","holder","since.held","waiting","token"]} last=${o("locks.actions")} />
      <tbody>${l.slice(0,H).map(c=>s`<${Ze} key=${c.path} lock=${c} answer=${e} at=${t} onTake=${i} />`)}</tbody>
    </table>`}
    ${e.locks.length>0&&!l.length&&s`<p class="empty">${o("locks.filter.none")}</p>`}
    ${l.length>H&&s`<p class="quiet">${o("locks.cut",{shown:m(H),total:m(l.length)})}</p>`}
    ${e.locks.length<e.total&&s`<p class="quiet">${o(n?"locks.searched":"locks.cut",{shown:m(e.locks.length),total:m(e.total)})}</p>`}
  </section>`}function tt(){const{answer:e}=h(we,10);if(!e?.waiting.some(n=>n>0))return null;const t=e.waiting.length;return s`<${ve} title=${o("figure.waiting")} times=${Me(e,t)} values=${e.waiting} span=${ye(e,t,Ye)} />`}function st(){C(o("locks.title"));const e=g.value.query.get("order")??"waiting",t=g.value.query.get("filter")??"",n=t.trim()!=="",[a,i]=L(null),r=R("administer","lock:").some,{answer:l,at:c,error:d,refresh:$}=h(()=>n?fe(E(t),e,se.locks,se.places):ge(e,H,te),n?5:2,[e,n,E(t)]),p=z();return s`<div class="page">
    <div class="heading"><h1>${o("locks.title")}${l&&s` <span class="quiet">${m(l.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${o("locks.filter")} aria-label=${o("locks.filter")} value=${t}
          onInput=${u=>w({filter:u.target.value},!0)} />
        <select aria-label=${o("locks.order")} value=${e} onChange=${u=>w({order:u.target.value==="waiting"?"":u.target.value},!0)}>
          ${["waiting","held","name"].map(u=>s`<option value=${u}>${o(`locks.order.${u}`)}</option>`)}
        </select>
        <a class="button" href="#/locks?view=history">${o("holds.title")}</a>
      </div></div>
    ${d&&s`<div class="banner bad" role="alert">${d.message}</div>`}
    <${Qe} sessions=${p} onTake=${r&&i} />
    ${l?s`<${et} answer=${l} at=${c} filter=${t.trim()} sessions=${p} onTake=${r&&i} />`:!d&&s`<${U} />`}
    <${tt} />
    <${Je} filter=${t} />
    ${a&&s`<${J} ...${a} onClose=${()=>i(null)} onDone=${()=>{i(null),$()}} />`}
  </div>`}function ot(){const[e]=g.value.rest;return e?s`<${ze} key=${e} path=${e} />`:g.value.query.get("view")==="history"?s`<${Pe} />`:s`<${st} />`}var at=Object.freeze({__proto__:null,LocksPage:ot});export{Z as A,at as l};
