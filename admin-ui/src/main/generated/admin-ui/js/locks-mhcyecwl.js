import{useMemo as ie,html as t,useState as E,useEffect as re}from"../vendor/ui.js";import{at as D,a8 as p,cJ as $e,t as o,b9 as U,cK as b,cL as W,cM as de,bm as j,A as R,bX as C,r as g,S as x,F as w,b as v,cN as ue,cO as O,bo as me,bp as ke,f as pe,aR as B,cP as he,ao as fe,cQ as be,M as ge,G as z,Z as m,cR as we,cS as f,b_ as ve,cT as Me,cU as ye,cV as M,cW as N,cX as Se,l as qe,bB as Le,bE as He,bF as Te,bD as Ee,cY as De,m as Re,cZ as Ce,bP as G,c_ as xe,c$ as Oe}from"./app.js";import"../vendor/diff.js";const Ne=10;function K(){const e=D("read","server").allowed,{answer:s}=p(e?$e:null,Ne,[e]);return ie(()=>new Map((s?.sessions??[]).map(a=>[a.id,a])),[s])}const _e=4e3,Ae=.4;function Ie(e,s,a){const n=e.flatMap(i=>[i.startMs??i.requestedMs,i.endMs??s]).concat(a?[a.from,Math.min(s,a.to)]:[]),l=Math.max(...n);return{from:Math.min(...n,l-_e),to:l}}function V(e,s,a){if(a<e.from||s>e.to)return null;const[n,l]=[s,a].map(c=>100*Math.min(1,Math.max(0,(c-e.from)/(e.to-e.from)))),i=Math.max(Ae,l-n);return{x:`${Math.min(n,100-i)}%`,width:`${i}%`}}function Pe(e,s,a){const n=[...new Set(e.map(s))],l=(n.length>a?n.slice(0,a-1):n).sort(),i=e.filter(c=>!l.includes(s(c)));return[...l.map(c=>({label:c,holds:e.filter(r=>s(r)===c)})),...i.length?[{label:null,holds:i}]:[]]}const Fe=10,Ue=[0,.25,.5,.75,1],_=e=>e.owner||e.session;function Y(e){return e.lost?"lost":e.durationMs===null?"uncertain":"held"}function S({span:e,from:s,to:a,kind:n,title:l="",y:i=0,height:c=24}){const r=V(e,s,a);return r&&t`<rect class=${`hold-${n}`} ...${r} y=${i} height=${c} rx=${i?2:0}>${l&&t`<title>${l}</title>`}</rect>`}const We=e=>[e.name,_(e),e.startMs!==null&&b(e.startMs),e.durationMs!==null&&W(e.durationMs),o(`holds.outcome.${e.outcome}`)].filter(Boolean).join(" · ");function je({history:e,span:s,selected:a,labelOf:n}){const l=c=>t`<svg width="100%" height="24">
    ${e.gaps.map(r=>t`<${S} span=${s} from=${r.fromMs} to=${r.toMs} kind="gap" title=${o(`holds.gap.${r.reason}`)} />`)}
    ${a&&t`<${S} span=${s} ...${a} kind="selected" />`}
    ${c.filter(r=>r.waitMs).map(r=>t`<${S} span=${s} from=${r.requestedMs} to=${r.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...c].sort((r,d)=>r.lost-d.lost).map(r=>t`<${S} span=${s} from=${r.startMs??r.requestedMs} to=${r.endMs??e.nowMs}
      kind=${Y(r)} title=${We(r)} y=${r.lost?2:6} height=${r.lost?20:12} />`)}
  </svg>`,i=new Set([...e.holds.map(Y),e.holds.some(c=>c.waitMs)&&"waiting",e.gaps.some(c=>V(s,c.fromMs,c.toMs))&&"gap",a&&"selected"]);return t`<div class="hold-timeline" role="img" aria-label=${o("holds.timeline")}>
    ${Pe(e.holds,n,Fe).map(({label:c,holds:r})=>t`<bdi title=${c}>${c??o("holds.others")}</bdi>${l(r)}`)}
    <div class="hold-axis">${Ue.map(c=>t`<span>${U(s.from+c*(s.to-s.from))}</span>`)}</div>
    <div class="hold-legend">${["held","lost","waiting","uncertain","gap","selected"].filter(c=>i.has(c)).map(c=>t`<span class=${`hold-${c}`}>${o(`holds.legend.${c}`)}</span>`)}</div>
  </div>`}const A=({lock:e})=>e.kind==="ELECTION"?t` <span class="badge flat">${o("locks.election")}</span>`:e.kind==="OTHER"?t` <span class="badge flat">${o("locks.other")}</span>`:null,y=({names:e,last:s})=>t`<thead><tr>
  ${e.map(a=>t`<th scope="col">${o(`locks.${a}`)}</th>`)}
  ${s&&t`<th scope="col"><span class="unseen">${s}</span></th>`}</tr></thead>`;function Z({entry:e,answer:s,at:a}){return e.heldSinceMs?t`<${R} ms=${e.heldSinceMs} now=${s.nowMs} at=${a} />`:s.knownSinceMs?t`<span class="whole">${o("locks.before",{time:U(s.knownSinceMs)})}</span>`:"–"}function Q({entry:e,answer:s,at:a}){const n=e.minHoldUntilMs?e.minHoldUntilMs-s.nowMs-Math.max(0,de.value-a):0;return n>0?t` <span class="badge flat">${o("locks.minHold",{time:j(n)})}</span>`:null}const q=({token:e})=>t`<td class="mono" data-label=${o("locks.token")} title=${e&&`0x${BigInt(e).toString(16)}`}>${e}</td>`,I=6e4,L={minute:0,hour:60*I,day:1440*I},P=3,X=e=>e===null?"–":W(e);function Be({hold:e,named:s}){const a=e.lost?"bad":{HELD:"ok",UNKNOWN:"warn"}[e.outcome]??"flat";return t`<tr>
    ${s&&t`<td class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></td>`}
    <th scope="row" class="long" title=${`${o("locks.session")} ${e.session}`}><bdi>${_(e)}</bdi>${e.mode==="READER"&&t` <span class="badge flat">${o("locks.mode.READER")}</span>`}</th>
    <td>${e.startMs===null?o("holds.after",{time:b(e.requestedMs)}):b(e.startMs)}</td>
    <td data-label=${o("locks.duration")}>${X(e.durationMs)}</td>
    <td data-label=${o("locks.wait")}>${X(e.waitMs)}</td>
    <${q} token=${e.token} />
    <td><span class=${`badge ${a}`}>${o(`holds.outcome.${e.outcome}`)}</span></td>
  </tr>`}const J=({holds:e,named:s,label:a})=>t`<div class="scroll" role="group" tabindex="0" aria-label=${a}><table class="stacked">
  <${y} names=${[...s?["name"]:[],"holder","granted.long","duration","wait","token","outcome"]} />
  <tbody>${e.map(n=>t`<${Be} key=${n.token+n.path} hold=${n} named=${s} />`)}</tbody>
</table></div>`;function ze({history:{gaps:e,servers:s}}){const a=n=>t`<p>${o(n.fromMs?"holds.missing":"holds.missing.before",{from:b(n.fromMs),to:b(n.toMs),reason:o(`holds.gap.${n.reason}`)})}</p>`;return e.length>0&&t`<div class="banner warn" id="history-gaps"><div>
    ${e.length>P&&t`<details><summary>${o("holds.missing.earlier")}</summary>${e.slice(0,-P).map(a)}</details>`}
    ${e.slice(-P).map(a)}
    <p>${o("holds.server",{id:s.join(", ")})}</p>
  </div></div>`}function Ge({atMs:e,around:s,lost:a}){const n=i=>w({...i,before:""},!0),l=({target:i})=>i.validity.valid&&n({at:i.value&&new Date(i.value).toISOString()});return t`<div class="row">
    <label class="choice">${o("holds.at")}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${me()}
      defaultValue=${e?ke(e):""} onInput=${l} /></label>
    <select aria-label=${o("holds.period")} disabled=${!e} value=${s} onChange=${i=>n({around:i.target.value})}>
      ${Object.keys(L).map(i=>t`<option value=${i}>${o(`holds.around.${i}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${a} onChange=${i=>n({lost:i.target.checked?"true":""})} />${o("holds.lost")}</label>
  </div>`}async function Ke(e){const s=await O(e);if(s.holds.length||!e.fromMs||e.before)return s;const{holds:a,gaps:n}=await O({...e,fromMs:null,limit:1});return a.length?{...s,holds:a,gaps:n.filter(l=>l.toMs>=a[0].endMs),preceding:!0}:s}function ee({path:e}){const{query:s}=g.value,a=Date.parse(s.get("at")??""),n=Object.keys(L).find(d=>d===s.get("around"))??"minute",l=a?{from:a,to:a+I-1}:null,i={path:e,lost:s.has("lost"),before:s.get("before"),fromMs:l&&l.from-L[n],toMs:l&&l.to+L[n]},{answer:c,error:r}=p(()=>Ke(i),e&&!l?5:30,[i]);return t`<section class="panel" id="lock-history">
    <div class="heading"><h2>${o(e?"holds.title":"holds.all")}</h2><${Ge} atMs=${a} around=${n} lost=${i.lost} /></div>
    ${r&&t`<div class="banner bad" role="alert">${r.message}</div>`}
    ${c?t`<${ze} history=${c} />`:!r&&t`<${x} />`}
    ${c?.holds.length===0&&t`<p class="empty">${o("holds.none")}</p>`}
    ${c?.preceding&&t`<p class="banner plain" role="status">${o("holds.preceding")}</p>`}
    ${c?.holds.length>0&&t`
      <${je} history=${c} span=${Ie(c.holds,c.nowMs,l)} selected=${l} labelOf=${e?_:d=>d.name} />
      <${J} holds=${c.holds} named=${!e} label=${o("holds.title")} />`}
    <div class="row">
      ${i.before&&t`<button type="button" onClick=${()=>w({before:""})}>${o("holds.newest")}</button>`}
      ${c?.next&&t`<button type="button" onClick=${()=>w({before:c.next})}>${o("holds.older")}</button>`}
    </div>
  </section>`}function Ve(e){e.preventDefault(),location.hash=v("locks",ue(e.target.elements.lock.value.trim()))}function Ye(){return C(o("holds.title"),o("locks.title")),t`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <div class="heading"><h1>${o("holds.title")}</h1>
      <form class="row" onSubmit=${Ve}>
        <input name="lock" size="32" required placeholder=${o("holds.name")} aria-label=${o("holds.name")} /><button type="submit">${o("holds.open")}</button>
      </form></div>
    <${ee} path="" />
  </div>`}function se(){const e=pe.value?.name;return t`<label class="field"><span>${o("sign.author")}</span>
    ${e?t`<output name="author">${e}</output>`:t`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${B.value}
        onInput=${s=>he(s.target.value)} />`}</label>`}function te({lock:e,entry:s,held:a,onClose:n,onDone:l}){const[i,c]=E(""),r=a?"take":"dequeue",d={name:e.name,owner:s.owner||s.session},{submit:$,busy:h,error:u}=fe(async()=>{await be({path:e.path,entry:s.entry,token:s.token,reason:i,waiterOnly:!a},B.value),ge(o(`locks.${r}.done`,d))},l);return t`<${z} small title=${o(`locks.${r}.title`,d)} onClose=${n}>
    <form onSubmit=${$}>
      <p>${o(`locks.${r}.text`,d)}</p>
      ${u&&t`<div class="banner bad" role="alert">${u.message}</div>`}
      <label class="field"><span>${o("locks.take.reason")}</span>
        <input name="reason" required maxlength="500" value=${i} onInput=${k=>c(k.target.value)} /></label>
      <${se} />
      <div class="actions">
        <button type="button" onClick=${n}>${o("cancel")}</button>
        <button class="danger" type="submit" disabled=${h}>${o(`locks.${r}`)}</button>
      </div>
    </form>
  </${z}>`}function Ze({lock:e,holders:s,now:a}){if(e.held>1)return o("locks.told.several",{n:m(e.held)});const[n]=s;if(!n)return o("locks.told.nobody");if(n.mode==="DELAY")return o(n.minHoldUntilMs?"locks.told.minHold":"locks.told.lost",{owner:n.owner});const l={owner:n.owner.split(" · ")[0],time:n.heldSinceMs?j(a-n.heldSinceMs):""};return l.time?o("locks.told.since",l):o("locks.told.has",l)}const Qe=({lock:e,holders:s,now:a})=>t`<h2 id="told" class="verdict">${o(e.waiting?"locks.told.waiting":"locks.told.alone",{who:Ze({lock:e,holders:s,now:a}),n:m(e.waiting)})}</h2>`,Xe=({names:e})=>t`<h2>${e.length===2?o("deadlock.two",{one:e[0],two:e[1]}):o("deadlock.circle",{names:[...e,e[0]].join(" → ")})}</h2>`;function Je({place:e,entry:s,session:a,held:n,answer:l,at:i,onTake:c}){return t`<tr>
    <td>${e}</td>
    <td>${o(`locks.mode.${s.mode==="DELAY"&&s.minHoldUntilMs?"MIN_HOLD":s.mode}`)}<${Q} entry=${s} answer=${l} at=${i} /></td>
    <th scope="row">${s.owner||"–"}</th>
    <td class="mono" data-label=${o("locks.session")}>${a?t`<a href=${`${v("sessions")}?filter=${a.id}`}>${a.id}</a><${Me} session=${a} />`:s.session}</td>
    <${q} token=${s.token} />
    <td data-label=${o("locks.since.long")}><${R} ms=${s.sinceMs} now=${l.nowMs} at=${i} /></td>
    <td data-label=${o("locks.granted.long")}>${n?t`<${Z} entry=${s} answer=${l} at=${i} />`:"–"}</td>
    <td class="row-actions">${c&&t`<button type="button" class=${n?"plain danger":"plain"} onClick=${c}
      aria-label=${o(n?"locks.take.of":"locks.dequeue.of",{owner:s.owner||s.session})}>${o(n?"locks.take":"locks.dequeue")}…</button>`}</td>
  </tr>`}function es({path:e}){const[s,a]=E(null),n=D("administer",`path:${e}`).allowed,{answer:l,at:i,error:c,refresh:r}=p(()=>we(e),1,[e]),d=K(),$=l?.locks[0],h=g.value.query.get("take")&&n&&$?.holders[0];if(re(()=>{h&&(a({lock:$,entry:f([h],d)[0],held:!0}),w({take:""},!0))},[!!h]),C($?.name??e,o("locks.title")),!l)return t`<${ve} title=${e} error=${c} />`;const u=(k,T,F)=>t`<${Je} key=${k.entry} place=${T} entry=${k} session=${d.get(k.session)} held=${F} answer=${l} at=${i}
    onTake=${n&&(()=>a({lock:$,entry:k,held:F}))} />`;return t`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <h1><span class="mono">${$?$.name:e}</span>${$&&t`<${A} lock=${$} />`}</h1>
    ${$&&t`<${Qe} lock=${$} holders=${f($.holders,d)} now=${l.nowMs} />`}
    ${c&&t`<div class="banner bad" role="alert">${c.message}</div>`}
    <section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
      ${!$&&t`<p class="empty">${o("locks.unused")}</p>`}
      ${$&&t`<table class="stacked">
        <${y} names=${["place","mode","owner","session","token","since.long","granted.long"]} last=${o("locks.actions")} />
        <tbody>
          ${f($.holders,d).map(k=>u(k,t`<span class="badge ok">${o("locks.holds")}</span>`,!0))}
          ${f($.queue,d).map((k,T)=>u(k,m(T+1),!1))}
        </tbody>
      </table>`}
      ${$&&$.waiting>$.queue.length&&t`<p class="quiet">${o("locks.more",{n:m($.waiting)})}</p>`}
    </section>
    <${ee} path=${e} />
    ${s&&t`<${te} ...${s} onClose=${()=>a(null)}
      onDone=${()=>{a(null),r()}} />`}
  </div>`}const oe=e=>e.owner||e.session;function ss({cycle:e}){const s=M(e);return t`<ol class="cycle">${e.map((a,n)=>t`<li><strong>${s[n]}</strong>
    <span>${o("deadlock.waits",{name:a.waitsFor.name})} →</span></li>`)}<li><strong>${s[0]}</strong></li></ol>`}function ts({one:e,name:s,next:a,answer:n,at:l,onTake:i}){const{waitsFor:c}=e,r=()=>i({lock:c,entry:{entry:c.entry,token:c.token,owner:e.owner,session:e.session},held:!1});return t`<tr><th scope="row" title=${`${oe(e)} ${e.session}`}>${s}</th>
    <td data-label=${o("locks.deadlocks.holds")}><a class="mono" href=${v("locks",e.holds.path)}>${e.holds.name}</a></td>
    <td data-label=${o("locks.deadlocks.waits")}><a class="mono" href=${v("locks",c.path)}>${c.name}</a></td>
    <td><${R} ms=${e.sinceMs} now=${n.nowMs} at=${l} /></td>
    <td>${o("deadlock.frees",{owner:a,waiter:s,name:e.holds.name})}</td>
    <td class="row-actions">${i&&c.entry&&t`<button type="button" class="danger" onClick=${r}
      aria-label=${`${o("locks.dequeue")} ${oe(e)}`}>${o("locks.dequeue")}…</button>`}</td></tr>`}function os({certain:e,sessions:s,answer:a,at:n,onTake:l}){const i=a.deadlocks.filter(r=>!!r.certain===e).map(r=>f(r.cycle,s));if(i.length===0)return null;const c=m(i.length);return t`${e?t`<div class="banner bad" role="alert">${o("locks.deadlocks.long",{n:c})}</div>`:t`<div class="banner warn" role="status">${o("locks.deadlocks.possible",{n:c})}</div>`}
    ${i.map(r=>t`<${Xe} names=${M(r)} /><div class="part" key=${r[0].waitsFor.token}><${ss} cycle=${r} /><table class="stacked">
      <${y} names=${["owner","deadlocks.holds","deadlocks.waits","since.held","deadlocks.frees"]} last=${o("locks.actions")} />
      <tbody>${r.map((d,$)=>t`<${ts} one=${d} name=${M(r)[$]} next=${M(r).at($-1)} answer=${a} at=${n} onTake=${l} />`)}</tbody>
    </table></div>`)}`}function as({sessions:e,onTake:s}){const{answer:a,at:n}=p(ye,1);return!a||a.deadlocks.length===0?null:t`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${o("locks.deadlocks")}>
    ${[!0,!1].map(l=>t`<${os} certain=${l} sessions=${e} answer=${a} at=${n} onTake=${s} />`)}
  </section>`}const ns=10,ae=60,ls=3,cs=2*ae*1e3,ne=O;function is(e){const s=p(()=>ne({}),ae),a=p(()=>ne({fromMs:Date.now()+e-cs}),ls);if(!s.answer&&!s.error)return null;const n=[s,a].flatMap(({answer:l})=>l?.holds??[]).filter(l=>l.outcome!=="HELD");return[...new Map(n.map(l=>[l.token+l.path,l])).values()].sort((l,i)=>(i.endMs??0)-(l.endMs??0)).slice(0,ns)}const H=200,le=3,rs=6,ce={locks:1e3,places:100},$s=({lock:e})=>e.waiting===0?t`<span class="quiet">–</span>`:t`${m(e.waiting)}
  <span class="quiet small"> ${M(e.queue).join(", ")}</span>`;function ds({lock:e,answer:s,at:a,onTake:n}){const[l]=e.holders;return t`<tr>
    <th scope="row" class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${A} lock=${e} /></th>
    <td data-label=${o("locks.holder")}>${l?l.owner||t`<span class="mono">${l.session}</span>`:"–"}${e.held>1&&t` <span class="quiet">+${m(e.held-1)}</span>`}</td>
    <td>${l&&t`<${Z} entry=${l} answer=${s} at=${a} /><${Q} entry=${l} answer=${s} at=${a} />`}</td>
    <td data-label=${o("locks.waiting")}><${$s} lock=${e} /></td>
    <${q} token=${l?.token} />
    <td class="row-actions">${l&&n&&t`<button type="button" class="plain danger" aria-label=${`${o("locks.release")} ${e.name}`}
      onClick=${()=>n({lock:e,entry:l,held:!0})}>${o("locks.release")}</button>`}</td>
  </tr>`}function us({filter:e}){const{answer:s}=p(De,5),a=s?.forcedReleases.filter(n=>Re(e,n.name,n.owner,n.session,n.token)||n.token===N(e))??[];return a.length?t`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${o("locks.taken")}><h2>${o("locks.taken")}</h2><table>
    <${y} names=${["taken.when","taken.action","name","owner","token","taken.by","taken.reason"]} />
    <tbody>${a.map(n=>t`<tr key=${n.zxid}>
      <td>${b(n.timeMs)}</td>
      <td>${o(n.held?"locks.take":"locks.dequeue")}</td>
      <td class="mono long">${n.name}</td>
      <td>${n.owner||n.session}</td><${q} token=${n.token} />
      <td>${n.author||"–"} <span class="quiet">${n.from}</span></td>
      <td>${n.reason}</td>
    </tr>`)}</tbody>
  </table></section>`:null}function ms({filter:e,shown:s}){const{answer:a,error:n}=p(()=>xe(e,s),30,[e,s.map(i=>i.path)]),l=a?.length?a:(a||n)&&!s.length&&[Oe(e)];return l&&t`<p class="row" id="free-locks">${l===a&&o("locks.free")}${l.map(({text:i,href:c})=>t`<a key=${c} href=${c}>${i}</a>`)}</p>`}function ks({answer:e,at:s,filter:a,sessions:n,onTake:l}){const i=e.locks.map(r=>({...r,holders:f(r.holders,n),queue:f(r.queue,n)})),c=Ce(i,a,le);return!a&&!c.length?null:t`<section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
    ${c.length>0&&t`<table id="locks" class="stacked">
      <${y} names=${["name","holder","since.held","waiting","token"]} last=${o("locks.actions")} />
      <tbody>${c.slice(0,H).map(r=>t`<${ds} key=${r.path} lock=${r} answer=${e} at=${s} onTake=${l} />`)}</tbody>
    </table>`}
    ${a&&!c.length&&t`<p class="quiet">${o("locks.filter.none")}</p>`}
    ${a&&t`<${ms} filter=${a} shown=${c} />`}
    ${c.length>H&&t`<p class="quiet">${o("locks.cut",{shown:m(H),total:m(c.length)})}</p>`}
    ${e.locks.length<e.total&&t`<p class="quiet">${o(a?"locks.searched":"locks.cut",{shown:m(e.locks.length),total:m(e.total)})}</p>`}
  </section>`}function ps({answer:e,at:s}){const a=is(e.nowMs-s),n=!e.locks.length;return a?a.length?t`${n&&t`<p class="quiet">${o("locks.none")}</p>`}
    <section class="panel" id="latest-holds"><h2>${o("holds.latest")}</h2>
      <${J} holds=${a} named label=${o("holds.latest")} />
      <details><summary>${o("locks.example")}</summary><${G} /></details>
    </section>`:n&&t`<section class="panel"><div class="empty"><p>${o("locks.none")}</p><${G} /></div></section>`:t`<${x} />`}function hs(){const{answer:e}=p(Le,10);if(!e?.waiting.some(a=>a>0))return null;const s=e.waiting.length;return t`<${He} title=${o("figure.waiting")} times=${Te(e,s)} values=${e.waiting} span=${Ee(e,s,rs)} />`}function fs(){C(o("locks.title"));const e=g.value.query.get("order")??"waiting",s=g.value.query.get("filter")??"",a=s.trim()!=="",[n,l]=E(null),i=D("administer","lock:").some,{answer:c,at:r,error:d,refresh:$}=p(()=>a?Se(N(s),e,ce.locks,ce.places):qe(e,H,le),a?5:2,[e,a,N(s)]),h=K();return t`<div class="page">
    <div class="heading"><h1>${o("locks.title")}${c&&t` <span class="quiet">${m(c.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${o("locks.filter")} aria-label=${o("locks.filter")} value=${s}
          onInput=${u=>w({filter:u.target.value},!0)} />
        <label class="choice">${o("locks.order")}<select aria-label=${o("locks.order")} value=${e} onChange=${u=>w({order:u.target.value==="waiting"?"":u.target.value},!0)}>
          ${["waiting","held","name"].map(u=>t`<option value=${u}>${o(`locks.order.${u}`)}</option>`)}
        </select></label>
        <a class="button" href="#/locks?view=history">${o("holds.title")}</a>
      </div></div>
    ${d&&t`<div class="banner bad" role="alert">${d.message}</div>`}
    <${as} sessions=${h} onTake=${i&&l} />
    ${c?t`<${ks} answer=${c} at=${r} filter=${s.trim()} sessions=${h} onTake=${i&&l} />`:!d&&t`<${x} />`}
    ${c&&!a&&t`<${ps} answer=${c} at=${r} />`}
    <${hs} />
    <${us} filter=${s} />
    ${n&&t`<${te} ...${n} onClose=${()=>l(null)} onDone=${()=>{l(null),$()}} />`}
  </div>`}function bs(){const[e]=g.value.rest;return e?t`<${es} key=${e} path=${e} />`:g.value.query.get("view")==="history"?t`<${Ye} />`:t`<${fs} />`}var gs=Object.freeze({__proto__:null,LocksPage:bs});export{se as A,gs as l};
