import{useMemo as te,html as t,useState as x,useEffect as se}from"../vendor/ui.js";import{H as D,c as h,bf as oe,t as s,h as j,bg as f,bh as P,ap as L,V as E,j as g,bi as ae,g as F,n as w,l as v,b1 as ne,b0 as le,as as ie,aD as W,bj as re,O as ce,bk as $e,Q as de,R as B,f as m,b2 as ue,bl as me,bm as b,X as ke,a0 as pe,bn as y,bo as H,bp as he,bq as be,m as fe,C as ge,s as we,k as ve,br as ye,bs as Me,bt as Se}from"./app.js";const qe=10;function z(){const e=D("read","server").allowed,{answer:o}=h(e?oe:null,qe,[e]);return te(()=>new Map((o?.sessions??[]).map(a=>[a.id,a])),[o])}const Te=4e3,Re=.4;function Ce(e,o,a){const n=e.flatMap(c=>[c.startMs??c.requestedMs,c.endMs??o]).concat(a?[a.from,Math.min(o,a.to)]:[]),r=Math.max(...n);return{from:Math.min(...n,r-Te),to:r}}function G(e,o,a){if(a<e.from||o>e.to)return null;const[n,r]=[o,a].map(l=>100*Math.min(1,Math.max(0,(l-e.from)/(e.to-e.from)))),c=Math.max(Re,r-n);return{x:`${Math.min(n,100-c)}%`,width:`${c}%`}}function xe(e,o,a){const n=[...new Set(e.map(o))],r=(n.length>a?n.slice(0,a-1):n).sort(),c=e.filter(l=>!r.includes(o(l)));return[...r.map(l=>({label:l,holds:e.filter(i=>o(i)===l)})),...c.length?[{label:null,holds:c}]:[]]}const De=10,Le=[0,.25,.5,.75,1],O=e=>e.owner||e.session;function K(e){return e.lost?"lost":e.durationMs===null?"uncertain":"held"}function S({span:e,from:o,to:a,kind:n,title:r="",y:c=0,height:l=24}){const i=G(e,o,a);return i&&t`<rect class=${`hold-${n}`} ...${i} y=${c} height=${l} rx=${c?2:0}>${r&&t`<title>${r}</title>`}</rect>`}const Ee=e=>[e.name,O(e),e.startMs!==null&&f(e.startMs),e.durationMs!==null&&P(e.durationMs),s(`holds.outcome.${e.outcome}`)].filter(Boolean).join(" · ");function He({history:e,span:o,selected:a,labelOf:n}){const r=l=>t`<svg width="100%" height="24">
    ${e.gaps.map(i=>t`<${S} span=${o} from=${i.fromMs} to=${i.toMs} kind="gap" title=${s(`holds.gap.${i.reason}`)} />`)}
    ${a&&t`<${S} span=${o} ...${a} kind="selected" />`}
    ${l.filter(i=>i.waitMs).map(i=>t`<${S} span=${o} from=${i.requestedMs} to=${i.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...l].sort((i,d)=>i.lost-d.lost).map(i=>t`<${S} span=${o} from=${i.startMs??i.requestedMs} to=${i.endMs??e.nowMs}
      kind=${K(i)} title=${Ee(i)} y=${i.lost?2:6} height=${i.lost?20:12} />`)}
  </svg>`,c=new Set([...e.holds.map(K),e.holds.some(l=>l.waitMs)&&"waiting",e.gaps.some(l=>G(o,l.fromMs,l.toMs))&&"gap",a&&"selected"]);return t`<div class="hold-timeline" role="img" aria-label=${s("holds.timeline")}>
    ${xe(e.holds,n,De).map(({label:l,holds:i})=>t`<bdi title=${l}>${l??s("holds.others")}</bdi>${r(i)}`)}
    <div class="hold-axis">${Le.map(l=>t`<span>${j(o.from+l*(o.to-o.from))}</span>`)}</div>
    <div class="hold-legend">${["held","lost","waiting","uncertain","gap","selected"].filter(l=>c.has(l)).map(l=>t`<span class=${`hold-${l}`}>${s(`holds.legend.${l}`)}</span>`)}</div>
  </div>`}const A=({lock:e})=>e.kind==="ELECTION"?t` <span class="badge flat">${s("locks.election")}</span>`:e.kind==="OTHER"?t` <span class="badge flat">${s("locks.other")}</span>`:null,M=({names:e,last:o})=>t`<thead><tr>
  ${e.map(a=>t`<th scope="col">${s(`locks.${a}`)}</th>`)}
  ${o&&t`<th scope="col"><span class="unseen">${o}</span></th>`}</tr></thead>`;function U({entry:e,answer:o,at:a}){return e.heldSinceMs?t`<${L} ms=${e.heldSinceMs} now=${o.nowMs} at=${a} />`:o.knownSinceMs?t`<span class="whole">${s("locks.before",{time:j(o.knownSinceMs)})}</span>`:"–"}const q=({token:e})=>t`<td class="mono" data-label=${s("locks.token")} title=${e&&`0x${BigInt(e).toString(16)}`}>${e}</td>`,I=6e4,T={minute:0,hour:60*I,day:1440*I},N=3,V=e=>e===null?"–":P(e);function Oe({hold:e,named:o}){const a=e.lost?"bad":{HELD:"ok",UNKNOWN:"warn"}[e.outcome]??"flat";return t`<tr>
    ${o&&t`<td class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></td>`}
    <th scope="row" class="long" title=${`${s("locks.session")} ${e.session}`}><bdi>${O(e)}</bdi>${e.mode==="READER"&&t` <span class="badge flat">${s("locks.mode.READER")}</span>`}</th>
    <td>${e.startMs===null?s("holds.after",{time:f(e.requestedMs)}):f(e.startMs)}</td>
    <td data-label=${s("locks.duration")}>${V(e.durationMs)}</td>
    <td data-label=${s("locks.wait")}>${V(e.waitMs)}</td>
    <${q} token=${e.token} />
    <td><span class=${`badge ${a}`}>${s(`holds.outcome.${e.outcome}`)}</span></td>
  </tr>`}function Ae({history:{gaps:e,servers:o}}){const a=n=>t`<p>${s(n.fromMs?"holds.missing":"holds.missing.before",{from:f(n.fromMs),to:f(n.toMs),reason:s(`holds.gap.${n.reason}`)})}</p>`;return e.length>0&&t`<div class="banner warn" id="history-gaps"><div>
    ${e.length>N&&t`<details><summary>${s("holds.missing.earlier")}</summary>${e.slice(0,-N).map(a)}</details>`}
    ${e.slice(-N).map(a)}
    <p>${s("holds.server",{id:o.join(", ")})}</p>
  </div></div>`}function Ie({atMs:e,around:o,lost:a}){const n=c=>w({...c,before:""},!0),r=({target:c})=>c.validity.valid&&n({at:c.value&&new Date(c.value).toISOString()});return t`<div class="row">
    <label class="choice">${s("holds.at")}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${ne()}
      defaultValue=${e?le(e):""} onInput=${r} /></label>
    <select aria-label=${s("holds.period")} disabled=${!e} value=${o} onChange=${c=>n({around:c.target.value})}>
      ${Object.keys(T).map(c=>t`<option value=${c}>${s(`holds.around.${c}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${a} onChange=${c=>n({lost:c.target.checked?"true":""})} />${s("holds.lost")}</label>
  </div>`}function Q({path:e}){const{query:o}=g.value,a=Date.parse(o.get("at")??""),n=Object.keys(T).find(d=>d===o.get("around"))??"minute",r=a?{from:a,to:a+I-1}:null,c={path:e,lost:o.has("lost"),before:o.get("before"),fromMs:r&&r.from-T[n],toMs:r&&r.to+T[n]},{answer:l,error:i}=h(()=>ae(c),e&&!r?5:30,[c]);return t`<section class="panel" id="lock-history">
    <div class="heading"><h2>${s(e?"holds.title":"holds.all")}</h2><${Ie} atMs=${a} around=${n} lost=${c.lost} /></div>
    ${i&&t`<div class="banner bad" role="alert">${i.status===404?s("holds.unsupported"):i.message}</div>`}
    ${l?t`<${Ae} history=${l} />`:!i&&t`<${F} />`}
    ${l?.holds.length===0&&t`<p class="empty">${s("holds.none")}</p>`}
    ${l?.holds.length>0&&t`
      <${He} history=${l} span=${Ce(l.holds,l.nowMs,r)} selected=${r} labelOf=${e?O:d=>d.name} />
      <div class="scroll" role="group" tabindex="0" aria-label=${s("holds.title")}><table class="stacked">
        <${M} names=${[...e?[]:["name"],"holder","granted.long","duration","wait","token","outcome"]} />
        <tbody>${l.holds.map(d=>t`<${Oe} key=${d.token+d.path} hold=${d} named=${!e} />`)}</tbody>
      </table></div>`}
    <div class="row">
      ${c.before&&t`<button type="button" onClick=${()=>w({before:""})}>${s("holds.newest")}</button>`}
      ${l?.next&&t`<button type="button" onClick=${()=>w({before:l.next})}>${s("holds.older")}</button>`}
    </div>
  </section>`}function Ne(e){e.preventDefault();const o=e.target.elements.lock.value.trim();location.hash=v("locks",o.startsWith("/")?o:`/locks/${o}`)}function _e(){return E(s("holds.title"),s("locks.title")),t`<div class="page">
    <p><a href="#/locks">${s("locks.back")}</a></p>
    <div class="heading"><h1>${s("holds.title")}</h1>
      <form class="row" onSubmit=${Ne}>
        <input name="lock" size="32" required placeholder=${s("holds.name")} aria-label=${s("holds.name")} /><button type="submit">${s("holds.open")}</button>
      </form></div>
    <${Q} path="" />
  </div>`}function X(){const e=ie.value?.name;return t`<label class="field"><span>${s("sign.author")}</span>
    ${e?t`<output name="author">${e}</output>`:t`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${W.value}
        onInput=${o=>re(o.target.value)} />`}</label>`}function Y({lock:e,entry:o,held:a,onClose:n,onDone:r}){const[c,l]=x(""),i=a?"take":"dequeue",d={name:e.name,owner:o.owner||o.session},{submit:$,busy:p,error:u}=ce(async()=>{await $e({path:e.path,entry:o.entry,token:o.token,reason:c,waiterOnly:!a},W.value),de(s(`locks.${i}.done`,d))},r);return t`<${B} small title=${s(`locks.${i}.title`,d)} onClose=${n}>
    <form onSubmit=${$}>
      <p>${s(`locks.${i}.text`,d)}</p>
      ${u&&t`<div class="banner bad" role="alert">${u.message}</div>`}
      <label class="field"><span>${s("locks.take.reason")}</span>
        <input name="reason" required maxlength="500" value=${c} onInput=${k=>l(k.target.value)} /></label>
      <${X} />
      <div class="actions">
        <button type="button" onClick=${n}>${s("cancel")}</button>
        <button class="danger" type="submit" disabled=${p}>${s(`locks.${i}`)}</button>
      </div>
    </form>
  </${B}>`}function je({lock:e,holders:o,now:a}){if(e.held>1)return s("locks.told.several",{n:m(e.held)});const[n]=o;if(!n)return s("locks.told.nobody");if(n.mode==="DELAY")return s("locks.told.lost",{owner:n.owner});const r={owner:n.owner.split(" · ")[0],time:n.heldSinceMs?ue(a-n.heldSinceMs):""};return r.time?s("locks.told.since",r):s("locks.told.has",r)}const Pe=({lock:e,holders:o,now:a})=>t`<h2 id="told" class="verdict">${s(e.waiting?"locks.told.waiting":"locks.told.alone",{who:je({lock:e,holders:o,now:a}),n:m(e.waiting)})}</h2>`,Fe=({names:e})=>t`<h2>${e.length===2?s("deadlock.two",{one:e[0],two:e[1]}):s("deadlock.circle",{names:[...e,e[0]].join(" → ")})}</h2>`;function We({place:e,entry:o,held:a,answer:n,at:r,onTake:c}){return t`<tr>
    <td>${e}</td>
    <td>${s(`locks.mode.${o.mode}`)}</td>
    <th scope="row">${o.owner||"–"}</th>
    <td class="mono" data-label=${s("locks.session")}>${o.session}</td>
    <${q} token=${o.token} />
    <td data-label=${s("locks.since.long")}><${L} ms=${o.sinceMs} now=${n.nowMs} at=${r} /></td>
    <td data-label=${s("locks.granted.long")}>${a?t`<${U} entry=${o} answer=${n} at=${r} />`:"–"}</td>
    <td class="row-actions">${c&&t`<button type="button" class=${a?"plain danger":"plain"} onClick=${c}
      aria-label=${s(a?"locks.take.of":"locks.dequeue.of",{owner:o.owner||o.session})}>${s(a?"locks.take":"locks.dequeue")}…</button>`}</td>
  </tr>`}function Be({path:e}){const[o,a]=x(null),n=D("administer",`path:${e}`).allowed,{answer:r,at:c,error:l,refresh:i}=h(()=>me(e),1,[e]),d=z(),$=r?.locks[0],p=g.value.query.get("take")&&n&&$?.holders[0];if(se(()=>{p&&(a({lock:$,entry:b([p],d)[0],held:!0}),w({take:""},!0))},[!!p]),E($?.name??e,s("locks.title")),!r)return t`<${ke} title=${e} error=${l} />`;const u=(k,C,_)=>t`<${We} key=${k.entry} place=${C} entry=${k} held=${_} answer=${r} at=${c}
    onTake=${n&&(()=>a({lock:$,entry:k,held:_}))} />`;return t`<div class="page">
    <p><a href="#/locks">${s("locks.back")}</a></p>
    <h1><span class="mono">${$?$.name:e}</span>${$&&t`<${A} lock=${$} />`}</h1>
    ${$&&t`<${Pe} lock=${$} holders=${b($.holders,d)} now=${r.nowMs} />`}
    ${l&&t`<div class="banner bad" role="alert">${l.message}</div>`}
    <section class="panel scroll" tabindex="0" aria-label=${s("locks.title")}>
      ${!$&&t`<p class="empty">${s("locks.unused")}</p>`}
      ${$&&t`<table class="stacked">
        <${M} names=${["place","mode","owner","session","token","since.long","granted.long"]} last=${s("locks.actions")} />
        <tbody>
          ${b($.holders,d).map(k=>u(k,t`<span class="badge ok">${s("locks.holds")}</span>`,!0))}
          ${b($.queue,d).map((k,C)=>u(k,m(C+1),!1))}
        </tbody>
      </table>`}
      ${$&&$.waiting>$.queue.length&&t`<p class="quiet">${s("locks.more",{n:m($.waiting)})}</p>`}
    </section>
    <${Q} path=${e} />
    ${o&&t`<${Y} ...${o} onClose=${()=>a(null)}
      onDone=${()=>{a(null),i()}} />`}
  </div>`}const Z=e=>e.owner||e.session;function ze({cycle:e}){const o=y(e);return t`<ol class="cycle">${e.map((a,n)=>t`<li><strong>${o[n]}</strong>
    <span>${s("deadlock.waits",{name:a.waitsFor.name})} →</span></li>`)}<li><strong>${o[0]}</strong></li></ol>`}function Ge({one:e,name:o,next:a,answer:n,at:r,onTake:c}){const{waitsFor:l}=e,i=()=>c({lock:l,entry:{entry:l.entry,token:l.token,owner:e.owner,session:e.session},held:!1});return t`<tr><th scope="row" title=${`${Z(e)} ${e.session}`}>${o}</th>
    <td data-label=${s("locks.deadlocks.holds")}><a class="mono" href=${v("locks",e.holds.path)}>${e.holds.name}</a></td>
    <td data-label=${s("locks.deadlocks.waits")}><a class="mono" href=${v("locks",l.path)}>${l.name}</a></td>
    <td><${L} ms=${e.sinceMs} now=${n.nowMs} at=${r} /></td>
    <td>${s("deadlock.frees",{owner:a,waiter:o,name:e.holds.name})}</td>
    <td class="row-actions">${c&&l.entry&&t`<button type="button" class="danger" onClick=${i}
      aria-label=${`${s("locks.dequeue")} ${Z(e)}`}>${s("locks.dequeue")}…</button>`}</td></tr>`}function Ke({certain:e,sessions:o,answer:a,at:n,onTake:r}){const c=a.deadlocks.filter(i=>!!i.certain===e).map(i=>b(i.cycle,o));if(c.length===0)return null;const l=m(c.length);return t`${e?t`<div class="banner bad" role="alert">${s("locks.deadlocks.long",{n:l})}</div>`:t`<div class="banner warn" role="status">${s("locks.deadlocks.possible",{n:l})}</div>`}
    ${c.map(i=>t`<${Fe} names=${y(i)} /><div class="part" key=${i[0].waitsFor.token}><${ze} cycle=${i} /><table class="stacked">
      <${M} names=${["owner","deadlocks.holds","deadlocks.waits","since.held","deadlocks.frees"]} last=${s("locks.actions")} />
      <tbody>${i.map((d,$)=>t`<${Ge} one=${d} name=${y(i)[$]} next=${y(i).at($-1)} answer=${a} at=${n} onTake=${r} />`)}</tbody>
    </table></div>`)}`}function Ue({sessions:e,onTake:o}){const{answer:a,at:n}=h(pe,1);return!a||a.deadlocks.length===0?null:t`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${s("locks.deadlocks")}>
    ${[!0,!1].map(r=>t`<${Ke} certain=${r} sessions=${e} answer=${a} at=${n} onTake=${o} />`)}
  </section>`}const R=200,J=3,Ve=6,ee={locks:1e3,places:100},Qe=({lock:e})=>e.waiting===0?t`<span class="quiet">–</span>`:t`${m(e.waiting)}
  <span class="quiet small"> ${y(e.queue).join(", ")}</span>`;function Xe({lock:e,answer:o,at:a,onTake:n}){const[r]=e.holders;return t`<tr>
    <th scope="row" class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></th>
    <td data-label=${s("locks.holder")}>${r?r.owner||t`<span class="mono">${r.session}</span>`:"–"}${e.held>1&&t` <span class="quiet">+${m(e.held-1)}</span>`}</td>
    <td>${r&&t`<${U} entry=${r} answer=${o} at=${a} />`}</td>
    <td data-label=${s("locks.waiting")}><${Qe} lock=${e} /></td>
    <${q} token=${r?.token} />
    <td class="row-actions">${r&&n&&t`<button type="button" class="plain danger" aria-label=${`${s("locks.release")} ${e.name}`}
      onClick=${()=>n({lock:e,entry:r,held:!0})}>${s("locks.release")}</button>`}</td>
  </tr>`}function Ye({filter:e}){const{answer:o}=h(ye,5),a=o?.forcedReleases.filter(n=>Me(e,n.name,n.owner,n.session,n.token)||n.token===H(e))??[];return a.length?t`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${s("locks.taken")}><h2>${s("locks.taken")}</h2><table>
    <${M} names=${["taken.when","taken.action","name","owner","token","taken.by","taken.reason"]} />
    <tbody>${a.map(n=>t`<tr key=${n.zxid}>
      <td>${f(n.timeMs)}</td>
      <td>${s(n.held?"locks.take":"locks.dequeue")}</td>
      <td class="mono long">${n.name}</td>
      <td>${n.owner||n.session}</td><${q} token=${n.token} />
      <td>${n.author||"–"} <span class="quiet">${n.from}</span></td>
      <td>${n.reason}</td>
    </tr>`)}</tbody>
  </table></section>`:null}function Ze({answer:e,at:o,filter:a,sessions:n,onTake:r}){const c=e.locks.map(i=>({...i,holders:b(i.holders,n),queue:b(i.queue,n)})),l=Se(c,a,J);return t`<section class="panel scroll" tabindex="0" aria-label=${s("locks.title")}>
    ${e.locks.length===0&&t`<p class="empty">${s("locks.none")}</p>`}
    ${e.locks.length>0&&t`<table id="locks" class="stacked">
      <${M} names=${["name","holder","since.held","waiting","token"]} last=${s("locks.actions")} />
      <tbody>${l.slice(0,R).map(i=>t`<${Xe} key=${i.path} lock=${i} answer=${e} at=${o} onTake=${r} />`)}</tbody>
    </table>`}
    ${e.locks.length>0&&!l.length&&t`<p class="empty">${s("locks.filter.none")}</p>`}
    ${l.length>R&&t`<p class="quiet">${s("locks.cut",{shown:m(R),total:m(l.length)})}</p>`}
    ${e.locks.length<e.total&&t`<p class="quiet">${s(a?"locks.searched":"locks.cut",{shown:m(e.locks.length),total:m(e.total)})}</p>`}
  </section>`}function Je(){const{answer:e}=h(fe,10);if(!e?.waiting.some(a=>a>0))return null;const o=e.waiting.length;return t`<${ge} title=${s("figure.waiting")} times=${we(e,o)} values=${e.waiting} span=${ve(e,o,Ve)} />`}function et(){E(s("locks.title"));const e=g.value.query.get("order")??"waiting",o=g.value.query.get("filter")??"",a=o.trim()!=="",[n,r]=x(null),c=D("administer","lock:").some,{answer:l,at:i,error:d,refresh:$}=h(()=>a?he(H(o),e,ee.locks,ee.places):be(e,R,J),a?5:2,[e,a,H(o)]),p=z();return t`<div class="page">
    <div class="heading"><h1>${s("locks.title")}${l&&t` <span class="quiet">${m(l.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${s("locks.filter")} aria-label=${s("locks.filter")} value=${o}
          onInput=${u=>w({filter:u.target.value},!0)} />
        <select aria-label=${s("locks.order")} value=${e} onChange=${u=>w({order:u.target.value==="waiting"?"":u.target.value},!0)}>
          ${["waiting","held","name"].map(u=>t`<option value=${u}>${s(`locks.order.${u}`)}</option>`)}
        </select>
        <a class="button" href="#/locks?view=history">${s("holds.title")}</a>
      </div></div>
    ${d&&t`<div class="banner bad" role="alert">${d.message}</div>`}
    <${Ue} sessions=${p} onTake=${c&&r} />
    ${l?t`<${Ze} answer=${l} at=${i} filter=${o.trim()} sessions=${p} onTake=${c&&r} />`:!d&&t`<${F} />`}
    <${Je} />
    <${Ye} filter=${o} />
    ${n&&t`<${Y} ...${n} onClose=${()=>r(null)} onDone=${()=>{r(null),$()}} />`}
  </div>`}function tt(){const[e]=g.value.rest;return e?t`<${Be} key=${e} path=${e} />`:g.value.query.get("view")==="history"?t`<${_e} />`:t`<${et} />`}var st=Object.freeze({__proto__:null,LocksPage:tt});export{X as A,st as l};
