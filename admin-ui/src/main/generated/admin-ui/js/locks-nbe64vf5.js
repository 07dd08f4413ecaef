import{useMemo as ce,html as t,useState as E,useEffect as re}from"../vendor/ui.js";import{O as D,c as p,bo as $e,t as o,h as j,bp as f,bq as U,br as de,ba as W,D as C,_ as R,j as g,g as x,n as w,l as v,bs as ue,bt as O,b9 as me,b8 as ke,az as pe,aK as z,bu as he,V as be,bv as fe,X as ge,Y as B,a as m,bw as we,bx as b,a1 as ve,by as Me,bz as ye,bA as M,bB as N,bC as Se,bD as qe,m as Le,C as He,s as Te,k as Ee,bE as De,bF as Ce,bG as Re,L as G,bH as xe,bI as Oe}from"./app.js";const Ne=10;function K(){const e=D("read","server").allowed,{answer:s}=p(e?$e:null,Ne,[e]);return ce(()=>new Map((s?.sessions??[]).map(a=>[a.id,a])),[s])}const Ae=4e3,_e=.4;function Ie(e,s,a){const n=e.flatMap(r=>[r.startMs??r.requestedMs,r.endMs??s]).concat(a?[a.from,Math.min(s,a.to)]:[]),l=Math.max(...n);return{from:Math.min(...n,l-Ae),to:l}}function V(e,s,a){if(a<e.from||s>e.to)return null;const[n,l]=[s,a].map(i=>100*Math.min(1,Math.max(0,(i-e.from)/(e.to-e.from)))),r=Math.max(_e,l-n);return{x:`${Math.min(n,100-r)}%`,width:`${r}%`}}function Fe(e,s,a){const n=[...new Set(e.map(s))],l=(n.length>a?n.slice(0,a-1):n).sort(),r=e.filter(i=>!l.includes(s(i)));return[...l.map(i=>({label:i,holds:e.filter(c=>s(c)===i)})),...r.length?[{label:null,holds:r}]:[]]}const Pe=10,je=[0,.25,.5,.75,1],A=e=>e.owner||e.session;function Y(e){return e.lost?"lost":e.durationMs===null?"uncertain":"held"}function S({span:e,from:s,to:a,kind:n,title:l="",y:r=0,height:i=24}){const c=V(e,s,a);return c&&t`<rect class=${`hold-${n}`} ...${c} y=${r} height=${i} rx=${r?2:0}>${l&&t`<title>${l}</title>`}</rect>`}const Ue=e=>[e.name,A(e),e.startMs!==null&&f(e.startMs),e.durationMs!==null&&U(e.durationMs),o(`holds.outcome.${e.outcome}`)].filter(Boolean).join(" · ");function We({history:e,span:s,selected:a,labelOf:n}){const l=i=>t`<svg width="100%" height="24">
    ${e.gaps.map(c=>t`<${S} span=${s} from=${c.fromMs} to=${c.toMs} kind="gap" title=${o(`holds.gap.${c.reason}`)} />`)}
    ${a&&t`<${S} span=${s} ...${a} kind="selected" />`}
    ${i.filter(c=>c.waitMs).map(c=>t`<${S} span=${s} from=${c.requestedMs} to=${c.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...i].sort((c,d)=>c.lost-d.lost).map(c=>t`<${S} span=${s} from=${c.startMs??c.requestedMs} to=${c.endMs??e.nowMs}
      kind=${Y(c)} title=${Ue(c)} y=${c.lost?2:6} height=${c.lost?20:12} />`)}
  </svg>`,r=new Set([...e.holds.map(Y),e.holds.some(i=>i.waitMs)&&"waiting",e.gaps.some(i=>V(s,i.fromMs,i.toMs))&&"gap",a&&"selected"]);return t`<div class="hold-timeline" role="img" aria-label=${o("holds.timeline")}>
    ${Fe(e.holds,n,Pe).map(({label:i,holds:c})=>t`<bdi title=${i}>${i??o("holds.others")}</bdi>${l(c)}`)}
    <div class="hold-axis">${je.map(i=>t`<span>${j(s.from+i*(s.to-s.from))}</span>`)}</div>
    <div class="hold-legend">${["held","lost","waiting","uncertain","gap","selected"].filter(i=>r.has(i)).map(i=>t`<span class=${`hold-${i}`}>${o(`holds.legend.${i}`)}</span>`)}</div>
  </div>`}const _=({lock:e})=>e.kind==="ELECTION"?t` <span class="badge flat">${o("locks.election")}</span>`:e.kind==="OTHER"?t` <span class="badge flat">${o("locks.other")}</span>`:null,y=({names:e,last:s})=>t`<thead><tr>
  ${e.map(a=>t`<th scope="col">${o(`locks.${a}`)}</th>`)}
  ${s&&t`<th scope="col"><span class="unseen">${s}</span></th>`}</tr></thead>`;function Q({entry:e,answer:s,at:a}){return e.heldSinceMs?t`<${C} ms=${e.heldSinceMs} now=${s.nowMs} at=${a} />`:s.knownSinceMs?t`<span class="whole">${o("locks.before",{time:j(s.knownSinceMs)})}</span>`:"–"}function X({entry:e,answer:s,at:a}){const n=e.minHoldUntilMs?e.minHoldUntilMs-s.nowMs-Math.max(0,de.value-a):0;return n>0?t` <span class="badge flat">${o("locks.minHold",{time:W(n)})}</span>`:null}const q=({token:e})=>t`<td class="mono" data-label=${o("locks.token")} title=${e&&`0x${BigInt(e).toString(16)}`}>${e}</td>`,I=6e4,L={minute:0,hour:60*I,day:1440*I},F=3,Z=e=>e===null?"–":U(e);function ze({hold:e,named:s}){const a=e.lost?"bad":{HELD:"ok",UNKNOWN:"warn"}[e.outcome]??"flat";return t`<tr>
    ${s&&t`<td class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${_} lock=${e} /></td>`}
    <th scope="row" class="long" title=${`${o("locks.session")} ${e.session}`}><bdi>${A(e)}</bdi>${e.mode==="READER"&&t` <span class="badge flat">${o("locks.mode.READER")}</span>`}</th>
    <td>${e.startMs===null?o("holds.after",{time:f(e.requestedMs)}):f(e.startMs)}</td>
    <td data-label=${o("locks.duration")}>${Z(e.durationMs)}</td>
    <td data-label=${o("locks.wait")}>${Z(e.waitMs)}</td>
    <${q} token=${e.token} />
    <td><span class=${`badge ${a}`}>${o(`holds.outcome.${e.outcome}`)}</span></td>
  </tr>`}const J=({holds:e,named:s,label:a})=>t`<div class="scroll" role="group" tabindex="0" aria-label=${a}><table class="stacked">
  <${y} names=${[...s?["name"]:[],"holder","granted.long","duration","wait","token","outcome"]} />
  <tbody>${e.map(n=>t`<${ze} key=${n.token+n.path} hold=${n} named=${s} />`)}</tbody>
</table></div>`;function Be({history:{gaps:e,servers:s}}){const a=n=>t`<p>${o(n.fromMs?"holds.missing":"holds.missing.before",{from:f(n.fromMs),to:f(n.toMs),reason:o(`holds.gap.${n.reason}`)})}</p>`;return e.length>0&&t`<div class="banner warn" id="history-gaps"><div>
    ${e.length>F&&t`<details><summary>${o("holds.missing.earlier")}</summary>${e.slice(0,-F).map(a)}</details>`}
    ${e.slice(-F).map(a)}
    <p>${o("holds.server",{id:s.join(", ")})}</p>
  </div></div>`}function Ge({atMs:e,around:s,lost:a}){const n=r=>w({...r,before:""},!0),l=({target:r})=>r.validity.valid&&n({at:r.value&&new Date(r.value).toISOString()});return t`<div class="row">
    <label class="choice">${o("holds.at")}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${me()}
      defaultValue=${e?ke(e):""} onInput=${l} /></label>
    <select aria-label=${o("holds.period")} disabled=${!e} value=${s} onChange=${r=>n({around:r.target.value})}>
      ${Object.keys(L).map(r=>t`<option value=${r}>${o(`holds.around.${r}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${a} onChange=${r=>n({lost:r.target.checked?"true":""})} />${o("holds.lost")}</label>
  </div>`}async function Ke(e){const s=await O(e);if(s.holds.length||!e.fromMs||e.before)return s;const{holds:a,gaps:n}=await O({...e,fromMs:null,limit:1});return a.length?{...s,holds:a,gaps:n.filter(l=>l.toMs>=a[0].endMs),preceding:!0}:s}function ee({path:e}){const{query:s}=g.value,a=Date.parse(s.get("at")??""),n=Object.keys(L).find(d=>d===s.get("around"))??"minute",l=a?{from:a,to:a+I-1}:null,r={path:e,lost:s.has("lost"),before:s.get("before"),fromMs:l&&l.from-L[n],toMs:l&&l.to+L[n]},{answer:i,error:c}=p(()=>Ke(r),e&&!l?5:30,[r]);return t`<section class="panel" id="lock-history">
    <div class="heading"><h2>${o(e?"holds.title":"holds.all")}</h2><${Ge} atMs=${a} around=${n} lost=${r.lost} /></div>
    ${c&&t`<div class="banner bad" role="alert">${c.status===404?o("holds.unsupported"):c.message}</div>`}
    ${i?t`<${Be} history=${i} />`:!c&&t`<${x} />`}
    ${i?.holds.length===0&&t`<p class="empty">${o("holds.none")}</p>`}
    ${i?.preceding&&t`<p class="banner plain" role="status">${o("holds.preceding")}</p>`}
    ${i?.holds.length>0&&t`
      <${We} history=${i} span=${Ie(i.holds,i.nowMs,l)} selected=${l} labelOf=${e?A:d=>d.name} />
      <${J} holds=${i.holds} named=${!e} label=${o("holds.title")} />`}
    <div class="row">
      ${r.before&&t`<button type="button" onClick=${()=>w({before:""})}>${o("holds.newest")}</button>`}
      ${i?.next&&t`<button type="button" onClick=${()=>w({before:i.next})}>${o("holds.older")}</button>`}
    </div>
  </section>`}function Ve(e){e.preventDefault(),location.hash=v("locks",ue(e.target.elements.lock.value.trim()))}function Ye(){return R(o("holds.title"),o("locks.title")),t`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <div class="heading"><h1>${o("holds.title")}</h1>
      <form class="row" onSubmit=${Ve}>
        <input name="lock" size="32" required placeholder=${o("holds.name")} aria-label=${o("holds.name")} /><button type="submit">${o("holds.open")}</button>
      </form></div>
    <${ee} path="" />
  </div>`}function se(){const e=pe.value?.name;return t`<label class="field"><span>${o("sign.author")}</span>
    ${e?t`<output name="author">${e}</output>`:t`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${z.value}
        onInput=${s=>he(s.target.value)} />`}</label>`}function te({lock:e,entry:s,held:a,onClose:n,onDone:l}){const[r,i]=E(""),c=a?"take":"dequeue",d={name:e.name,owner:s.owner||s.session},{submit:$,busy:h,error:u}=be(async()=>{await fe({path:e.path,entry:s.entry,token:s.token,reason:r,waiterOnly:!a},z.value),ge(o(`locks.${c}.done`,d))},l);return t`<${B} small title=${o(`locks.${c}.title`,d)} onClose=${n}>
    <form onSubmit=${$}>
      <p>${o(`locks.${c}.text`,d)}</p>
      ${u&&t`<div class="banner bad" role="alert">${u.message}</div>`}
      <label class="field"><span>${o("locks.take.reason")}</span>
        <input name="reason" required maxlength="500" value=${r} onInput=${k=>i(k.target.value)} /></label>
      <${se} />
      <div class="actions">
        <button type="button" onClick=${n}>${o("cancel")}</button>
        <button class="danger" type="submit" disabled=${h}>${o(`locks.${c}`)}</button>
      </div>
    </form>
  </${B}>`}function Qe({lock:e,holders:s,now:a}){if(e.held>1)return o("locks.told.several",{n:m(e.held)});const[n]=s;if(!n)return o("locks.told.nobody");if(n.mode==="DELAY")return o(n.minHoldUntilMs?"locks.told.minHold":"locks.told.lost",{owner:n.owner});const l={owner:n.owner.split(" · ")[0],time:n.heldSinceMs?W(a-n.heldSinceMs):""};return l.time?o("locks.told.since",l):o("locks.told.has",l)}const Xe=({lock:e,holders:s,now:a})=>t`<h2 id="told" class="verdict">${o(e.waiting?"locks.told.waiting":"locks.told.alone",{who:Qe({lock:e,holders:s,now:a}),n:m(e.waiting)})}</h2>`,Ze=({names:e})=>t`<h2>${e.length===2?o("deadlock.two",{one:e[0],two:e[1]}):o("deadlock.circle",{names:[...e,e[0]].join(" → ")})}</h2>`;function Je({place:e,entry:s,session:a,held:n,answer:l,at:r,onTake:i}){return t`<tr>
    <td>${e}</td>
    <td>${o(`locks.mode.${s.mode==="DELAY"&&s.minHoldUntilMs?"MIN_HOLD":s.mode}`)}<${X} entry=${s} answer=${l} at=${r} /></td>
    <th scope="row">${s.owner||"–"}</th>
    <td class="mono" data-label=${o("locks.session")}>${a?t`<a href=${`${v("sessions")}?filter=${a.id}`}>${a.id}</a><${Me} session=${a} />`:s.session}</td>
    <${q} token=${s.token} />
    <td data-label=${o("locks.since.long")}><${C} ms=${s.sinceMs} now=${l.nowMs} at=${r} /></td>
    <td data-label=${o("locks.granted.long")}>${n?t`<${Q} entry=${s} answer=${l} at=${r} />`:"–"}</td>
    <td class="row-actions">${i&&t`<button type="button" class=${n?"plain danger":"plain"} onClick=${i}
      aria-label=${o(n?"locks.take.of":"locks.dequeue.of",{owner:s.owner||s.session})}>${o(n?"locks.take":"locks.dequeue")}…</button>`}</td>
  </tr>`}function es({path:e}){const[s,a]=E(null),n=D("administer",`path:${e}`).allowed,{answer:l,at:r,error:i,refresh:c}=p(()=>we(e),1,[e]),d=K(),$=l?.locks[0],h=g.value.query.get("take")&&n&&$?.holders[0];if(re(()=>{h&&(a({lock:$,entry:b([h],d)[0],held:!0}),w({take:""},!0))},[!!h]),R($?.name??e,o("locks.title")),!l)return t`<${ve} title=${e} error=${i} />`;const u=(k,T,P)=>t`<${Je} key=${k.entry} place=${T} entry=${k} session=${d.get(k.session)} held=${P} answer=${l} at=${r}
    onTake=${n&&(()=>a({lock:$,entry:k,held:P}))} />`;return t`<div class="page">
    <p><a href="#/locks">${o("locks.back")}</a></p>
    <h1><span class="mono">${$?$.name:e}</span>${$&&t`<${_} lock=${$} />`}</h1>
    ${$&&t`<${Xe} lock=${$} holders=${b($.holders,d)} now=${l.nowMs} />`}
    ${i&&t`<div class="banner bad" role="alert">${i.message}</div>`}
    <section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
      ${!$&&t`<p class="empty">${o("locks.unused")}</p>`}
      ${$&&t`<table class="stacked">
        <${y} names=${["place","mode","owner","session","token","since.long","granted.long"]} last=${o("locks.actions")} />
        <tbody>
          ${b($.holders,d).map(k=>u(k,t`<span class="badge ok">${o("locks.holds")}</span>`,!0))}
          ${b($.queue,d).map((k,T)=>u(k,m(T+1),!1))}
        </tbody>
      </table>`}
      ${$&&$.waiting>$.queue.length&&t`<p class="quiet">${o("locks.more",{n:m($.waiting)})}</p>`}
    </section>
    <${ee} path=${e} />
    ${s&&t`<${te} ...${s} onClose=${()=>a(null)}
      onDone=${()=>{a(null),c()}} />`}
  </div>`}const oe=e=>e.owner||e.session;function ss({cycle:e}){const s=M(e);return t`<ol class="cycle">${e.map((a,n)=>t`<li><strong>${s[n]}</strong>
    <span>${o("deadlock.waits",{name:a.waitsFor.name})} →</span></li>`)}<li><strong>${s[0]}</strong></li></ol>`}function ts({one:e,name:s,next:a,answer:n,at:l,onTake:r}){const{waitsFor:i}=e,c=()=>r({lock:i,entry:{entry:i.entry,token:i.token,owner:e.owner,session:e.session},held:!1});return t`<tr><th scope="row" title=${`${oe(e)} ${e.session}`}>${s}</th>
    <td data-label=${o("locks.deadlocks.holds")}><a class="mono" href=${v("locks",e.holds.path)}>${e.holds.name}</a></td>
    <td data-label=${o("locks.deadlocks.waits")}><a class="mono" href=${v("locks",i.path)}>${i.name}</a></td>
    <td><${C} ms=${e.sinceMs} now=${n.nowMs} at=${l} /></td>
    <td>${o("deadlock.frees",{owner:a,waiter:s,name:e.holds.name})}</td>
    <td class="row-actions">${r&&i.entry&&t`<button type="button" class="danger" onClick=${c}
      aria-label=${`${o("locks.dequeue")} ${oe(e)}`}>${o("locks.dequeue")}…</button>`}</td></tr>`}function os({certain:e,sessions:s,answer:a,at:n,onTake:l}){const r=a.deadlocks.filter(c=>!!c.certain===e).map(c=>b(c.cycle,s));if(r.length===0)return null;const i=m(r.length);return t`${e?t`<div class="banner bad" role="alert">${o("locks.deadlocks.long",{n:i})}</div>`:t`<div class="banner warn" role="status">${o("locks.deadlocks.possible",{n:i})}</div>`}
    ${r.map(c=>t`<${Ze} names=${M(c)} /><div class="part" key=${c[0].waitsFor.token}><${ss} cycle=${c} /><table class="stacked">
      <${y} names=${["owner","deadlocks.holds","deadlocks.waits","since.held","deadlocks.frees"]} last=${o("locks.actions")} />
      <tbody>${c.map((d,$)=>t`<${ts} one=${d} name=${M(c)[$]} next=${M(c).at($-1)} answer=${a} at=${n} onTake=${l} />`)}</tbody>
    </table></div>`)}`}function as({sessions:e,onTake:s}){const{answer:a,at:n}=p(ye,1);return!a||a.deadlocks.length===0?null:t`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${o("locks.deadlocks")}>
    ${[!0,!1].map(l=>t`<${os} certain=${l} sessions=${e} answer=${a} at=${n} onTake=${s} />`)}
  </section>`}const ns=10,ae=60,ls=3,is=2*ae*1e3,ne=O;function cs(e){const s=p(()=>ne({}),ae),a=p(()=>ne({fromMs:Date.now()+e-is}),ls);if(!s.answer&&!s.error)return null;const n=[s,a].flatMap(({answer:l})=>l?.holds??[]).filter(l=>l.outcome!=="HELD");return[...new Map(n.map(l=>[l.token+l.path,l])).values()].sort((l,r)=>(r.endMs??0)-(l.endMs??0)).slice(0,ns)}const H=200,le=3,rs=6,ie={locks:1e3,places:100},$s=({lock:e})=>e.waiting===0?t`<span class="quiet">–</span>`:t`${m(e.waiting)}
  <span class="quiet small"> ${M(e.queue).join(", ")}</span>`;function ds({lock:e,answer:s,at:a,onTake:n}){const[l]=e.holders;return t`<tr>
    <th scope="row" class="long"><a class="mono" href=${v("locks",e.path)}>${e.name}</a><${_} lock=${e} /></th>
    <td data-label=${o("locks.holder")}>${l?l.owner||t`<span class="mono">${l.session}</span>`:"–"}${e.held>1&&t` <span class="quiet">+${m(e.held-1)}</span>`}</td>
    <td>${l&&t`<${Q} entry=${l} answer=${s} at=${a} /><${X} entry=${l} answer=${s} at=${a} />`}</td>
    <td data-label=${o("locks.waiting")}><${$s} lock=${e} /></td>
    <${q} token=${l?.token} />
    <td class="row-actions">${l&&n&&t`<button type="button" class="plain danger" aria-label=${`${o("locks.release")} ${e.name}`}
      onClick=${()=>n({lock:e,entry:l,held:!0})}>${o("locks.release")}</button>`}</td>
  </tr>`}function us({filter:e}){const{answer:s}=p(De,5),a=s?.forcedReleases.filter(n=>Ce(e,n.name,n.owner,n.session,n.token)||n.token===N(e))??[];return a.length?t`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${o("locks.taken")}><h2>${o("locks.taken")}</h2><table>
    <${y} names=${["taken.when","taken.action","name","owner","token","taken.by","taken.reason"]} />
    <tbody>${a.map(n=>t`<tr key=${n.zxid}>
      <td>${f(n.timeMs)}</td>
      <td>${o(n.held?"locks.take":"locks.dequeue")}</td>
      <td class="mono long">${n.name}</td>
      <td>${n.owner||n.session}</td><${q} token=${n.token} />
      <td>${n.author||"–"} <span class="quiet">${n.from}</span></td>
      <td>${n.reason}</td>
    </tr>`)}</tbody>
  </table></section>`:null}function ms({filter:e,shown:s}){const{answer:a,error:n}=p(()=>xe(e,s),30,[e,s.map(r=>r.path)]),l=a?.length?a:(a||n)&&!s.length&&[Oe(e)];return l&&t`<p class="row" id="free-locks">${l===a&&o("locks.free")}${l.map(({text:r,href:i})=>t`<a key=${i} href=${i}>${r}</a>`)}</p>`}function ks({answer:e,at:s,filter:a,sessions:n,onTake:l}){const r=e.locks.map(c=>({...c,holders:b(c.holders,n),queue:b(c.queue,n)})),i=Re(r,a,le);return!a&&!i.length?null:t`<section class="panel scroll" tabindex="0" aria-label=${o("locks.title")}>
    ${i.length>0&&t`<table id="locks" class="stacked">
      <${y} names=${["name","holder","since.held","waiting","token"]} last=${o("locks.actions")} />
      <tbody>${i.slice(0,H).map(c=>t`<${ds} key=${c.path} lock=${c} answer=${e} at=${s} onTake=${l} />`)}</tbody>
    </table>`}
    ${a&&!i.length&&t`<p class="quiet">${o("locks.filter.none")}</p>`}
    ${a&&t`<${ms} filter=${a} shown=${i} />`}
    ${i.length>H&&t`<p class="quiet">${o("locks.cut",{shown:m(H),total:m(i.length)})}</p>`}
    ${e.locks.length<e.total&&t`<p class="quiet">${o(a?"locks.searched":"locks.cut",{shown:m(e.locks.length),total:m(e.total)})}</p>`}
  </section>`}function ps({answer:e,at:s}){const a=cs(e.nowMs-s),n=!e.locks.length;return a?a.length?t`${n&&t`<p class="quiet">${o("locks.none")}</p>`}
    <section class="panel" id="latest-holds"><h2>${o("holds.latest")}</h2>
      <${J} holds=${a} named label=${o("holds.latest")} />
      <details><summary>${o("locks.example")}</summary><${G} /></details>
    </section>`:n&&t`<section class="panel"><div class="empty"><p>${o("locks.none")}</p><${G} /></div></section>`:t`<${x} />`}function hs(){const{answer:e}=p(Le,10);if(!e?.waiting.some(a=>a>0))return null;const s=e.waiting.length;return t`<${He} title=${o("figure.waiting")} times=${Te(e,s)} values=${e.waiting} span=${Ee(e,s,rs)} />`}function bs(){R(o("locks.title"));const e=g.value.query.get("order")??"waiting",s=g.value.query.get("filter")??"",a=s.trim()!=="",[n,l]=E(null),r=D("administer","lock:").some,{answer:i,at:c,error:d,refresh:$}=p(()=>a?Se(N(s),e,ie.locks,ie.places):qe(e,H,le),a?5:2,[e,a,N(s)]),h=K();return t`<div class="page">
    <div class="heading"><h1>${o("locks.title")}${i&&t` <span class="quiet">${m(i.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${o("locks.filter")} aria-label=${o("locks.filter")} value=${s}
          onInput=${u=>w({filter:u.target.value},!0)} />
        <label class="choice">${o("locks.order")}<select aria-label=${o("locks.order")} value=${e} onChange=${u=>w({order:u.target.value==="waiting"?"":u.target.value},!0)}>
          ${["waiting","held","name"].map(u=>t`<option value=${u}>${o(`locks.order.${u}`)}</option>`)}
        </select></label>
        <a class="button" href="#/locks?view=history">${o("holds.title")}</a>
      </div></div>
    ${d&&t`<div class="banner bad" role="alert">${d.message}</div>`}
    <${as} sessions=${h} onTake=${r&&l} />
    ${i?t`<${ks} answer=${i} at=${c} filter=${s.trim()} sessions=${h} onTake=${r&&l} />`:!d&&t`<${x} />`}
    ${i&&!a&&t`<${ps} answer=${i} at=${c} />`}
    <${hs} />
    <${us} filter=${s} />
    ${n&&t`<${te} ...${n} onClose=${()=>l(null)} onDone=${()=>{l(null),$()}} />`}
  </div>`}function fs(){const[e]=g.value.rest;return e?t`<${es} key=${e} path=${e} />`:g.value.query.get("view")==="history"?t`<${Ye} />`:t`<${bs} />`}var gs=Object.freeze({__proto__:null,LocksPage:fs});export{se as A,gs as l};
