import{useMemo as oe,html as t,useState as x,useEffect as ae}from"../vendor/ui.js";import{M as R,c as p,bk as ne,t as o,h as P,bl as f,bm as j,bn as le,b6 as W,B as C,Z as D,j as g,bo as ie,g as B,n as w,l as v,b5 as ce,b4 as re,aw as $e,aG as F,bp as de,T as ue,bq as me,W as ke,X as U,a as m,br as he,bs as b,$ as pe,bt as be,bu as fe,bv as M,bw as E,bx as ge,by as we,m as ve,C as Me,s as ye,k as Se,bz as qe,bA as Te,bB as He}from"./app.js";const Le=10;function z(){const e=R("read","server").allowed,{answer:s}=p(e?ne:null,Le,[e]);return oe(()=>new Map((s?.sessions??[]).map(n=>[n.id,n])),[s])}const xe=4e3,Re=.4;function Ce(e,s,n){const a=e.flatMap(r=>[r.startMs??r.requestedMs,r.endMs??s]).concat(n?[n.from,Math.min(s,n.to)]:[]),i=Math.max(...a);return{from:Math.min(...a,i-xe),to:i}}function G(e,s,n){if(n<e.from||s>e.to)return null;const[a,i]=[s,n].map(l=>100*Math.min(1,Math.max(0,(l-e.from)/(e.to-e.from)))),r=Math.max(Re,i-a);return{x:`${Math.min(a,100-r)}%`,width:`${r}%`}}function De(e,s,n){const a=[...new Set(e.map(s))],i=(a.length>n?a.slice(0,n-1):a).sort(),r=e.filter(l=>!i.includes(s(l)));return[...i.map(l=>({label:l,holds:e.filter(c=>s(c)===l)})),...r.length?[{label:null,holds:r}]:[]]}const Ee=10,Oe=[0,.25,.5,.75,1],O=e=>e.owner||e.session;function K(e){return e.lost?"lost":e.durationMs===null?"uncertain":"held"}function S({span:e,from:s,to:n,kind:a,title:i="",y:r=0,height:l=24}){const c=G(e,s,n);return c&&t`<rect class=${`hold-${a}`} ...${c} y=${r} height=${l} rx=${r?2:0}>${i&&t`<title>${i}</title>`}</rect>`}const Ae=e=>[e.name,O(e),e.startMs!==null&&f(e.startMs),e.durationMs!==null&&j(e.durationMs),o(`holds.outcome.${e.outcome}`)].filter(Boolean).join(" · ");function Ie({history:e,span:s,selected:n,labelOf:a}){const i=l=>t`<svg width="100%" height="24">
    ${e.gaps.map(c=>t`<${S} span=${s} from=${c.fromMs} to=${c.toMs} kind="gap" title=${o(`holds.gap.${c.reason}`)} />`)}
    ${n&&t`<${S} span=${s} ...${n} kind="selected" />`}
    ${l.filter(c=>c.waitMs).map(c=>t`<${S} span=${s} from=${c.requestedMs} to=${c.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...l].sort((c,d)=>c.lost-d.lost).map(c=>t`<${S} span=${s} from=${c.startMs??c.requestedMs} to=${c.endMs??e.nowMs}
      kind=${K(c)} title=${Ae(c)} y=${c.lost?2:6} height=${c.lost?20:12} />`)}
  </svg>`,r=new Set([...e.holds.map(K),e.holds.some(l=>l.waitMs)&&"waiting",e.gaps.some(l=>G(s,l.fromMs,l.toMs))&&"gap",n&&"selected"]);return t`<div class="hold-timeline" role="img" aria-label=${o("holds.timeline")}>
    ${De(e.holds,a,Ee).map(({label:l,holds:c})=>t`<bdi title=${l}>${l??o("holds.others")}</bdi>${i(c)}`)}
    <div class="hold-axis">${Oe.map(l=>t`<span>${P(s.from+l*(s.to-s.from))}</span>`)}</div>
    <div class="hold-legend">${["held","lost","waiting","uncertain","gap","selected"].filter(l=>r.has(l)).map(l=>t`<span class=${`hold-${l}`}>${o(`holds.legend.${l}`)}</span>`)}</div>
  </div>`}const A=({lock:e})=>e.kind==="ELECTION"?t` <span class="badge flat">${o("locks.election")}</span>`:e.kind==="OTHER"?t` <span class="badge flat">${o("locks.other")}</span>`:null,y=({names:e,last:s})=>t`<thead><tr>
  ${e.map(n=>t`<th scope="col">${o(`locks.${n}`)}</th>`)}
  ${s&&t`<th scope="col"><span class="unseen">${s}</span></th>`}</tr></thead>`;function V({entry:e,answer:s,at:n}){return e.heldSinceMs?t`<${C} ms=${e.heldSinceMs} now=${s.nowMs} at=${n} />`:s.knownSinceMs?t`<span class="whole">${o("locks.before",{time:P(s.knownSinceMs)})}</span>`:"–"}function Y({entry:e,answer:s,at:n}){const a=e.minHoldUntilMs?e.minHoldUntilMs-s.nowMs-Math.max(0,le.value-n):0;return a>0?t` <span class="badge flat">${o("locks.minHold",{time:W(a)})}</span>`:null}const q=({token:e})=>t`<td class="mono" data-label=${o("locks.token")} title=${e&&`0x${BigInt(e).toString(16)}`}>${e}</td>`,I=6e4,T={minute:0,hour:60*I,day:1440*I},N=3,Z=e=>e===null?"–":j(e);function Ne({hold:e,named:s}){const n=e.lost?"bad":{HELD:"ok",UNKNOWN:"warn"}[e.outcome]??"flat";return t`<tr>
    ${s&&t`<td class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></td>`}
    <th scope="row" class="long" title=${`${o("locks.session")} ${e.session}`}><bdi>${O(e)}</bdi>${e.mode==="READER"&&t` <span class="badge flat">${o("locks.mode.READER")}</span>`}</th>
    <td>${e.startMs===null?o("holds.after",{time:f(e.requestedMs)}):f(e.startMs)}</td>
    <td data-label=${o("locks.duration")}>${Z(e.durationMs)}</td>
    <td data-label=${o("locks.wait")}>${Z(e.waitMs)}</td>
    <${q} token=${e.token} />
    <td><span class=${`badge ${n}`}>${o(`holds.outcome.${e.outcome}`)}</span></td>
  </tr>`}function _e({history:{gaps:e,servers:s}}){const n=a=>t`<p>${o(a.fromMs?"holds.missing":"holds.missing.before",{from:f(a.fromMs),to:f(a.toMs),reason:o(`holds.gap.${a.reason}`)})}</p>`;return e.length>0&&t`<div class="banner warn" id="history-gaps"><div>
    ${e.length>N&&t`<details><summary>${o("holds.missing.earlier")}</summary>${e.slice(0,-N).map(n)}</details>`}
    ${e.slice(-N).map(n)}
    <p>${o("holds.server",{id:s.join(", ")})}</p>
  </div></div>`}function Pe({atMs:e,around:s,lost:n}){const a=r=>w({...r,before:""},!0),i=({target:r})=>r.validity.valid&&a({at:r.value&&new Date(r.value).toISOString()});return t`<div class="row">
    <label class="choice">${o("holds.at")}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${ce()}
      defaultValue=${e?re(e):""} onInput=${i} /></label>
    <select aria-label=${o("holds.period")} disabled=${!e} value=${s} onChange=${r=>a({around:r.target.value})}>
      ${Object.keys(T).map(r=>t`<option value=${r}>${o(`holds.around.${r}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${n} onChange=${r=>a({lost:r.target.checked?"true":""})} />${o("holds.lost")}</label>
  </div>`}function Q({path:e}){const{query:s}=g.value,n=Date.parse(s.get("at")??""),a=Object.keys(T).find(d=>d===s.get("around"))??"minute",i=n?{from:n,to:n+I-1}:null,r={path:e,lost:s.has("lost"),before:s.get("before"),fromMs:i&&i.from-T[a],toMs:i&&i.to+T[a]},{answer:l,error:c}=p(()=>ie(r),e&&!i?5:30,[r]);return t`<section class="panel" id="lock-history">
    <div class="heading"><h2>${o(e?"holds.title":"holds.all")}</h2><${Pe} atMs=${n} around=${a} lost=${r.lost} /></div>
    ${c&&t`<div class="banner bad" role="alert">${c.status===404?o("holds.unsupported"):c.message}</div>`}
    ${l?t`<${_e} history=${l} />`:!c&&t`<${B} />`}
    ${l?.holds.length===0&&t`<p class="empty">${o("holds.none")}</p>`}
    ${l?.holds.length>0&&t`
      <${Ie} history=${l} span=${Ce(l.holds,l.nowMs,i)} selected=${i} labelOf=${e?O:d=>d.name} />
      <div class="scroll" role="group" tabindex="0" aria-label=${o("holds.title")}><table class="stacked">
        <${y} names=${[...e?[]:["name"],"holder","granted.long","duration","wait","token","outcome"]} />
        <tbody>${l.holds.map(d=>t`<${Ne} key=${d.token+d.path} hold=${d} named=${!e} />`)}</tbody>
      </table></div>`}
    <div class="row">
      ${r.before&&t`<button type="button" onClick=${()=>w({before:""})}>${o("holds.newest")}</button>`}
      ${l?.next&&t`<button type="button" onClick=${()=>w({before:l.next})}>${o("holds.older")}</button>`}
    </div>
  </section>`}function je(e){e.preventDefault();const s=e.target.elements.lock.value.trim();location.hash=v("locks",s.startsWith("/")?s:`/locks/${s}`)}function We(){return D(o("holds.title"),o("locks.title")),t`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <div class="heading"><h1>${o("holds.title")}</h1>
      <form class="row" onSubmit=${je}>
        <input name="lock" size="32" required placeholder=${o("holds.name")} aria-label=${o("holds.name")} /><button type="submit">${o("holds.open")}</button>
      </form></div>
    <${Q} path="" />
  </div>`}function X(){const e=$e.value?.name;return t`<label class="field"><span>${o("sign.author")}</span>
    ${e?t`<output name="author">${e}</output>`:t`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${F.value}
        onInput=${s=>de(s.target.value)} />`}</label>`}function J({lock:e,entry:s,held:n,onClose:a,onDone:i}){const[r,l]=x(""),c=n?"take":"dequeue",d={name:e.name,owner:s.owner||s.session},{submit:$,busy:h,error:u}=ue(async()=>{await me({path:e.path,entry:s.entry,token:s.token,reason:r,waiterOnly:!n},F.value),ke(o(`locks.${c}.done`,d))},i);return t`<${U} small title=${o(`locks.${c}.title`,d)} onClose=${a}>
    <form onSubmit=${$}>
      <p>${o(`locks.${c}.text`,d)}</p>
      ${u&&t`<div class="banner bad" role="alert">${u.message}</div>`}
      <label class="field"><span>${o("locks.take.reason")}</span>
        <input name="reason" required maxlength="500" value=${r} onInput=${k=>l(k.target.value)} /></label>
      <${X} />
      <div class="actions">
        <button type="button" onClick=${a}>${o("cancel")}</button>
        <button class="danger" type="submit" disabled=${h}>${o(`locks.${c}`)}</button>
      </div>
    </form>
  </${U}>`}function Be({lock:e,holders:s,now:n}){if(e.held>1)return o("locks.told.several",{n:m(e.held)});const[a]=s;if(!a)return o("locks.told.nobody");if(a.mode==="DELAY")return o(a.minHoldUntilMs?"locks.told.minHold":"locks.told.lost",{owner:a.owner});const i={owner:a.owner.split(" · ")[0],time:a.heldSinceMs?W(n-a.heldSinceMs):""};return i.time?o("locks.told.since",i):o("locks.told.has",i)}const Fe=({lock:e,holders:s,now:n})=>t`<h2 id="told" class="verdict">${o(e.waiting?"locks.told.waiting":"locks.told.alone",{who:Be({lock:e,holders:s,now:n}),n:m(e.waiting)})}</h2>`,Ue=({names:e})=>t`<h2>${e.length===2?o("deadlock.two",{one:e[0],two:e[1]}):o("deadlock.circle",{names:[...e,e[0]].join(" → ")})}</h2>`;function ze({place:e,entry:s,session:n,held:a,answer:i,at:r,onTake:l}){return t`<tr>
    <td>${e}</td>
    <td>${o(`locks.mode.${s.mode==="DELAY"&&s.minHoldUntilMs?"MIN_HOLD":s.mode}`)}<${Y} entry=${s} answer=${i} at=${r} /></td>
    <th scope="row">${s.owner||"–"}</th>
    <td class="mono" data-label=${o("locks.session")}>${n?t`<a href=${`${v("sessions")}?filter=${n.id}`}>${n.id}</a><${be} session=${n} />`:s.session}</td>
    <${q} token=${s.token} />
    <td data-label=${o("locks.since.long")}><${C} ms=${s.sinceMs} now=${i.nowMs} at=${r} /></td>
    <td data-label=${o("locks.granted.long")}>${a?t`<${V} entry=${s} answer=${i} at=${r} />`:"–"}</td>
    <td class="row-actions">${l&&t`<button type="button" class=${a?"plain danger":"plain"} onClick=${l}
      aria-label=${o(a?"locks.take.of":"locks.dequeue.of",{owner:s.owner||s.session})}>${o(a?"locks.take":"locks.dequeue")}…</button>`}</td>
  </tr>`}function Ge({path:e}){const[s,n]=x(null),a=R("administer",`path:${e}`).allowed,{answer:i,at:r,error:l,refresh:c}=p(()=>he(e),1,[e]),d=z(),$=i?.locks[0],h=g.value.query.get("take")&&a&&$?.holders[0];if(ae(()=>{h&&(n({lock:$,entry:b([h],d)[0],held:!0}),w({take:""},!0))},[!!h]),D($?.name??e,o("locks.title")),!i)return t`<${pe} title=${e} error=${l} />`;const u=(k,L,_)=>t`<${ze} key=${k.entry} place=${L} entry=${k} session=${d.get(k.session)} held=${_} answer=${i} at=${r}
    onTake=${a&&(()=>n({lock:$,entry:k,held:_}))} />`;return t`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <h1><span class="mono">${$?$.name:e}</span>${$&&t`<${A} lock=${$} />`}</h1>
    ${$&&t`<${Fe} lock=${$} holders=${b($.holders,d)} now=${i.nowMs} />`}
    ${l&&t`<div class="banner bad" role="alert">${l.message}</div>`}
    <section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
      ${!$&&t`<p class="empty">${o("locks.unused")}</p>`}
      ${$&&t`<table class="stacked">
        <${y} names=${["place","mode","owner","session","token","since.long","granted.long"]} last=${o("locks.actions")} />
        <tbody>
          ${b($.holders,d).map(k=>u(k,t`<span class="badge ok">${o("locks.holds")}</span>`,!0))}
          ${b($.queue,d).map((k,L)=>u(k,m(L+1),!1))}
        </tbody>
      </table>`}
      ${$&&$.waiting>$.queue.length&&t`<p class="quiet">${o("locks.more",{n:m($.waiting)})}</p>`}
    </section>
    <${Q} path=${e} />
    ${s&&t`<${J} ...${s} onClose=${()=>n(null)}
      onDone=${()=>{n(null),c()}} />`}
  </div>`}const ee=e=>e.owner||e.session;function Ke({cycle:e}){const s=M(e);return t`<ol class="cycle">${e.map((n,a)=>t`<li><strong>${s[a]}</strong>
    <span>${o("deadlock.waits",{name:n.waitsFor.name})} →</span></li>`)}<li><strong>${s[0]}</strong></li></ol>`}function Ve({one:e,name:s,next:n,answer:a,at:i,onTake:r}){const{waitsFor:l}=e,c=()=>r({lock:l,entry:{entry:l.entry,token:l.token,owner:e.owner,session:e.session},held:!1});return t`<tr><th scope="row" title=${`${ee(e)} ${e.session}`}>${s}</th>
    <td data-label=${o("locks.deadlocks.holds")}><a class="mono" href=${v("locks",e.holds.path)}>${e.holds.name}</a></td>
    <td data-label=${o("locks.deadlocks.waits")}><a class="mono" href=${v("locks",l.path)}>${l.name}</a></td>
    <td><${C} ms=${e.sinceMs} now=${a.nowMs} at=${i} /></td>
    <td>${o("deadlock.frees",{owner:n,waiter:s,name:e.holds.name})}</td>
    <td class="row-actions">${r&&l.entry&&t`<button type="button" class="danger" onClick=${c}
      aria-label=${`${o("locks.dequeue")} ${ee(e)}`}>${o("locks.dequeue")}…</button>`}</td></tr>`}function Ye({certain:e,sessions:s,answer:n,at:a,onTake:i}){const r=n.deadlocks.filter(c=>!!c.certain===e).map(c=>b(c.cycle,s));if(r.length===0)return null;const l=m(r.length);return t`${e?t`<div class="banner bad" role="alert">${o("locks.deadlocks.long",{n:l})}</div>`:t`<div class="banner warn" role="status">${o("locks.deadlocks.possible",{n:l})}</div>`}
    ${r.map(c=>t`<${Ue} names=${M(c)} /><div class="part" key=${c[0].waitsFor.token}><${Ke} cycle=${c} /><table class="stacked">
      <${y} names=${["owner","deadlocks.holds","deadlocks.waits","since.held","deadlocks.frees"]} last=${o("locks.actions")} />
      <tbody>${c.map((d,$)=>t`<${Ve} one=${d} name=${M(c)[$]} next=${M(c).at($-1)} answer=${n} at=${a} onTake=${i} />`)}</tbody>
    </table></div>`)}`}function Ze({sessions:e,onTake:s}){const{answer:n,at:a}=p(fe,1);return!n||n.deadlocks.length===0?null:t`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${o("locks.deadlocks")}>
    ${[!0,!1].map(i=>t`<${Ye} certain=${i} sessions=${e} answer=${n} at=${a} onTake=${s} />`)}
  </section>`}const H=200,se=3,Qe=6,te={locks:1e3,places:100},Xe=({lock:e})=>e.waiting===0?t`<span class="quiet">–</span>`:t`${m(e.waiting)}
  <span class="quiet small"> ${M(e.queue).join(", ")}</span>`;function Je({lock:e,answer:s,at:n,onTake:a}){const[i]=e.holders;return t`<tr>
    <th scope="row" class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></th>
    <td data-label=${o("locks.holder")}>${i?i.owner||t`<span class="mono">${i.session}</span>`:"–"}${e.held>1&&t` <span class="quiet">+${m(e.held-1)}</span>`}</td>
    <td>${i&&t`<${V} entry=${i} answer=${s} at=${n} /><${Y} entry=${i} answer=${s} at=${n} />`}</td>
    <td data-label=${o("locks.waiting")}><${Xe} lock=${e} /></td>
    <${q} token=${i?.token} />
    <td class="row-actions">${i&&a&&t`<button type="button" class="plain danger" aria-label=${`${o("locks.release")} ${e.name}`}
      onClick=${()=>a({lock:e,entry:i,held:!0})}>${o("locks.release")}</button>`}</td>
  </tr>`}function es({filter:e}){const{answer:s}=p(qe,5),n=s?.forcedReleases.filter(a=>Te(e,a.name,a.owner,a.session,a.token)||a.token===E(e))??[];return n.length?t`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${o("locks.taken")}><h2>${o("locks.taken")}</h2><table>
    <${y} names=${["taken.when","taken.action","name","owner","token","taken.by","taken.reason"]} />
    <tbody>${n.map(a=>t`<tr key=${a.zxid}>
      <td>${f(a.timeMs)}</td>
      <td>${o(a.held?"locks.take":"locks.dequeue")}</td>
      <td class="mono long">${a.name}</td>
      <td>${a.owner||a.session}</td><${q} token=${a.token} />
      <td>${a.author||"–"} <span class="quiet">${a.from}</span></td>
      <td>${a.reason}</td>
    </tr>`)}</tbody>
  </table></section>`:null}function ss({answer:e,at:s,filter:n,sessions:a,onTake:i}){const r=e.locks.map(c=>({...c,holders:b(c.holders,a),queue:b(c.queue,a)})),l=He(r,n,se);return t`<section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
    ${e.locks.length===0&&t`<p class="empty">${o("locks.none")}</p>`}
    ${e.locks.length>0&&t`<table id="locks" class="stacked">
      <${y} names=${["name","holder","since.held","waiting","token"]} last=${o("locks.actions")} />
      <tbody>${l.slice(0,H).map(c=>t`<${Je} key=${c.path} lock=${c} answer=${e} at=${s} onTake=${i} />`)}</tbody>
    </table>`}
    ${e.locks.length>0&&!l.length&&t`<p class="empty">${o("locks.filter.none")}</p>`}
    ${l.length>H&&t`<p class="quiet">${o("locks.cut",{shown:m(H),total:m(l.length)})}</p>`}
    ${e.locks.length<e.total&&t`<p class="quiet">${o(n?"locks.searched":"locks.cut",{shown:m(e.locks.length),total:m(e.total)})}</p>`}
  </section>`}function ts(){const{answer:e}=p(ve,10);if(!e?.waiting.some(n=>n>0))return null;const s=e.waiting.length;return t`<${Me} title=${o("figure.waiting")} times=${ye(e,s)} values=${e.waiting} span=${Se(e,s,Qe)} />`}function os(){D(o("locks.title"));const e=g.value.query.get("order")??"waiting",s=g.value.query.get("filter")??"",n=s.trim()!=="",[a,i]=x(null),r=R("administer","lock:").some,{answer:l,at:c,error:d,refresh:$}=p(()=>n?ge(E(s),e,te.locks,te.places):we(e,H,se),n?5:2,[e,n,E(s)]),h=z();return t`<div class="page">
    <div class="heading"><h1>${o("locks.title")}${l&&t` <span class="quiet">${m(l.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${o("locks.filter")} aria-label=${o("locks.filter")} value=${s}
          onInput=${u=>w({filter:u.target.value},!0)} />
        <label class="choice">${o("locks.order")}<select aria-label=${o("locks.order")} value=${e} onChange=${u=>w({order:u.target.value==="waiting"?"":u.target.value},!0)}>
          ${["waiting","held","name"].map(u=>t`<option value=${u}>${o(`locks.order.${u}`)}</option>`)}
        </select></label>
        <a class="button" href="#/locks?view=history">${o("holds.title")}</a>
      </div></div>
    ${d&&t`<div class="banner bad" role="alert">${d.message}</div>`}
    <${Ze} sessions=${h} onTake=${r&&i} />
    ${l?t`<${ss} answer=${l} at=${c} filter=${s.trim()} sessions=${h} onTake=${r&&i} />`:!d&&t`<${B} />`}
    <${ts} />
    <${es} filter=${s} />
    ${a&&t`<${J} ...${a} onClose=${()=>i(null)} onDone=${()=>{i(null),$()}} />`}
  </div>`}function as(){const[e]=g.value.rest;return e?t`<${Ge} key=${e} path=${e} />`:g.value.query.get("view")==="history"?t`<${We} />`:t`<${os} />`}var ns=Object.freeze({__proto__:null,LocksPage:as});export{X as A,ns as l};
