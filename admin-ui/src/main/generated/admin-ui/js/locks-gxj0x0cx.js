import{useMemo as $s,html as t,useState as T,useEffect as ds}from"../vendor/ui.js";import{at as q,a8 as k,cK as us,t as a,b9 as U,cL as b,cM as W,A as D,cN as ms,bm as j,bY as R,r as g,S as C,F as w,b as h,cO as ks,cP as O,bo as ps,bp as hs,f as fs,aS as B,cQ as bs,ao as gs,cR as ws,M as vs,G as K,Z as m,cS as Ms,cT as v,b$ as ys,cU as Ss,cV as Hs,cW as M,cX as x,cY as Ls,l as Es,bB as Ts,bE as qs,bF as Ds,bD as Rs,cZ as Cs,m as Os,c_ as xs,bP as z,c$ as Ns,d0 as As}from"./app.js";import"../vendor/diff.js";const _s=10;function G(){const s=q("read","server").allowed,{answer:e}=k(s?us:null,_s,[s]);return $s(()=>new Map((e?.sessions??[]).map(o=>[o.id,o])),[e])}const Is=4e3,Ps=.4;function Fs(s,e,o){const n=s.flatMap(r=>[r.startMs??r.requestedMs,r.endMs??e]).concat(o?[o.from,Math.min(e,o.to)]:[]),l=Math.max(...n);return{from:Math.min(...n,l-Is),to:l}}function Y(s,e,o){if(o<s.from||e>s.to)return null;const[n,l]=[e,o].map(c=>100*Math.min(1,Math.max(0,(c-s.from)/(s.to-s.from)))),r=Math.max(Ps,l-n);return{x:`${Math.min(n,100-r)}%`,width:`${r}%`}}function Us(s,e,o){const n=[...new Set(s.map(e))],l=(n.length>o?n.slice(0,o-1):n).sort(),r=s.filter(c=>!l.includes(e(c)));return[...l.map(c=>({label:c,holds:s.filter(i=>e(i)===c)})),...r.length?[{label:null,holds:r}]:[]]}const Ws=10,js=[0,.25,.5,.75,1],N=s=>s.owner||s.session;function Q(s){return s.lost?"lost":s.durationMs===null?"uncertain":"held"}function S({span:s,from:e,to:o,kind:n,title:l="",y:r=0,height:c=24}){const i=Y(s,e,o);return i&&t`<rect class=${`hold-${n}`} ...${i} y=${r} height=${c} rx=${r?2:0}>${l&&t`<title>${l}</title>`}</rect>`}const Bs=s=>[s.name,N(s),s.startMs!==null&&b(s.startMs),s.durationMs!==null&&W(s.durationMs),a(`holds.outcome.${s.outcome}`)].filter(Boolean).join(" · ");function Ks({history:s,span:e,selected:o,labelOf:n}){const l=c=>t`<svg width="100%" height="24">
    ${s.gaps.map(i=>t`<${S} span=${e} from=${i.fromMs} to=${i.toMs} kind="gap" title=${a(`holds.gap.${i.reason}`)} />`)}
    ${o&&t`<${S} span=${e} ...${o} kind="selected" />`}
    ${c.filter(i=>i.waitMs).map(i=>t`<${S} span=${e} from=${i.requestedMs} to=${i.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...c].sort((i,$)=>i.lost-$.lost).map(i=>t`<${S} span=${e} from=${i.startMs??i.requestedMs} to=${i.endMs??s.nowMs}
      kind=${Q(i)} title=${Bs(i)} y=${i.lost?2:6} height=${i.lost?20:12} />`)}
  </svg>`,r=new Set([...s.holds.map(Q),s.holds.some(c=>c.waitMs)&&"waiting",s.gaps.some(c=>Y(e,c.fromMs,c.toMs))&&"gap",o&&"selected"]);return t`<div class="hold-timeline" role="img" aria-label=${a("holds.timeline")}>
    ${Us(s.holds,n,Ws).map(({label:c,holds:i})=>t`<bdi title=${c}>${c??a("holds.others")}</bdi>${l(i)}`)}
    <div class="hold-axis">${js.map(c=>t`<span>${U(e.from+c*(e.to-e.from))}</span>`)}</div>
    <div class="hold-legend">${["held","lost","waiting","uncertain","gap","selected"].filter(c=>r.has(c)).map(c=>t`<span class=${`hold-${c}`}>${a(`holds.legend.${c}`)}</span>`)}</div>
  </div>`}const V={ELECTION:"locks.election",SEMAPHORE:"locks.semaphore",OTHER:"locks.other"},A=({lock:s})=>s.kind in V&&t` <span class="badge flat">${a(V[s.kind])}</span>`,y=({names:s,last:e})=>t`<thead><tr>
  ${s.map(o=>t`<th scope="col">${a(`locks.${o}`)}</th>`)}
  ${e&&t`<th scope="col"><span class="unseen">${e}</span></th>`}</tr></thead>`;function Z({entry:s,answer:e,at:o}){return s.heldSinceMs?t`<${D} ms=${s.heldSinceMs} now=${e.nowMs} at=${o} />`:e.knownSinceMs?t`<span class="whole">${a("locks.before",{time:U(e.knownSinceMs)})}</span>`:"–"}function X({entry:s,answer:e,at:o}){const n=s.minHoldUntilMs?s.minHoldUntilMs-e.nowMs-Math.max(0,ms.value-o):0;return n>0?t` <span class="badge flat">${a("locks.minHold",{time:j(n)})}</span>`:null}const H=({token:s})=>t`<td class="mono" data-label=${a("locks.token")} title=${s&&`0x${BigInt(s).toString(16)}`}>${s}</td>`,_=6e4,L={minute:0,hour:60*_,day:1440*_},I=3,J=s=>s===null?"–":W(s);function zs({hold:s,named:e}){const o=s.lost?"bad":{HELD:"ok",UNKNOWN:"warn"}[s.outcome]??"flat";return t`<tr>
    ${e&&t`<td class="long"><a class="mono" href=${h("locks",s.path)}>${s.name}</a><${A} lock=${s} /></td>`}
    <th scope="row" class="long" title=${`${a("locks.session")} ${s.session}`}><bdi>${N(s)}</bdi>${s.mode==="READER"&&t` <span class="badge flat">${a("locks.mode.READER")}</span>`}</th>
    <td>${s.startMs===null?a("holds.after",{time:b(s.requestedMs)}):b(s.startMs)}</td>
    <td data-label=${a("locks.duration")}>${J(s.durationMs)}</td>
    <td data-label=${a("locks.wait")}>${J(s.waitMs)}</td>
    <${H} token=${s.token} />
    <td><span class=${`badge ${o}`}>${a(`holds.outcome.${s.outcome}`)}</span></td>
  </tr>`}const ss=({holds:s,named:e,label:o})=>t`<div class="scroll" role="group" tabindex="0" aria-label=${o}><table class="stacked">
  <${y} names=${[...e?["name"]:[],"holder","granted.long","duration","wait","token","outcome"]} />
  <tbody>${s.map(n=>t`<${zs} key=${n.token+n.path} hold=${n} named=${e} />`)}</tbody>
</table></div>`;function Gs({history:{gaps:s,servers:e}}){const o=n=>t`<p>${a(n.fromMs?"holds.missing":"holds.missing.before",{from:b(n.fromMs),to:b(n.toMs),reason:a(`holds.gap.${n.reason}`)})}</p>`;return s.length>0&&t`<div class="banner warn" id="history-gaps"><div>
    ${s.length>I&&t`<details><summary>${a("holds.missing.earlier")}</summary>${s.slice(0,-I).map(o)}</details>`}
    ${s.slice(-I).map(o)}
    <p>${a("holds.server",{id:e.join(", ")})}</p>
  </div></div>`}function Ys({atMs:s,around:e,lost:o}){const n=r=>w({...r,before:""},!0),l=({target:r})=>r.validity.valid&&n({at:r.value&&new Date(r.value).toISOString()});return t`<div class="row">
    <label class="choice">${a("holds.at")}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${ps()}
      defaultValue=${s?hs(s):""} onInput=${l} /></label>
    <select aria-label=${a("holds.period")} disabled=${!s} value=${e} onChange=${r=>n({around:r.target.value})}>
      ${Object.keys(L).map(r=>t`<option value=${r}>${a(`holds.around.${r}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${o} onChange=${r=>n({lost:r.target.checked?"true":""})} />${a("holds.lost")}</label>
  </div>`}async function Qs(s){const e=await O(s);if(e.holds.length||!s.fromMs||s.before)return e;const{holds:o,gaps:n}=await O({...s,fromMs:null,limit:1});return o.length?{...e,holds:o,gaps:n.filter(l=>l.toMs>=o[0].endMs),preceding:!0}:e}function es({path:s}){const{query:e}=g.value,o=Date.parse(e.get("at")??""),n=Object.keys(L).find($=>$===e.get("around"))??"minute",l=o?{from:o,to:o+_-1}:null,r={path:s,lost:e.has("lost"),before:e.get("before"),fromMs:l&&l.from-L[n],toMs:l&&l.to+L[n]},{answer:c,error:i}=k(()=>Qs(r),s&&!l?5:30,[r]);return t`<section class="panel" id="lock-history">
    <div class="heading"><h2>${a(s?"holds.title":"holds.all")}</h2><${Ys} atMs=${o} around=${n} lost=${r.lost} /></div>
    ${i&&t`<div class="banner bad" role="alert">${i.message}</div>`}
    ${c?t`<${Gs} history=${c} />`:!i&&t`<${C} />`}
    ${c?.holds.length===0&&t`<p class="empty">${a("holds.none")}</p>`}
    ${c?.preceding&&t`<p class="banner plain" role="status">${a("holds.preceding")}</p>`}
    ${c?.holds.length>0&&t`
      <${Ks} history=${c} span=${Fs(c.holds,c.nowMs,l)} selected=${l} labelOf=${s?N:$=>$.name} />
      <${ss} holds=${c.holds} named=${!s} label=${a("holds.title")} />`}
    <div class="row">
      ${r.before&&t`<button type="button" onClick=${()=>w({before:""})}>${a("holds.newest")}</button>`}
      ${c?.next&&t`<button type="button" onClick=${()=>w({before:c.next})}>${a("holds.older")}</button>`}
    </div>
  </section>`}function Vs(s){s.preventDefault(),location.hash=h("locks",ks(s.target.elements.lock.value.trim()))}function Zs(){return R(a("holds.title"),a("locks.title")),t`<div class="page">
    <p><a href="#/locks">${a("locks.back")}</a></p>
    <div class="heading"><h1>${a("holds.title")}</h1>
      <form class="row" onSubmit=${Vs}>
        <input name="lock" size="32" required placeholder=${a("holds.name")} aria-label=${a("holds.name")} /><button type="submit">${a("holds.open")}</button>
      </form></div>
    <${es} path="" />
  </div>`}function ts(){const s=fs.value?.name;return t`<label class="field"><span>${a("sign.author")}</span>
    ${s?t`<output name="author">${s}</output>`:t`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${B.value}
        onInput=${e=>bs(e.target.value)} />`}</label>`}const P=(s,e)=>e?"take":s.closesSession?"close":"dequeue";function os({lock:s,entry:e,held:o,onClose:n,onDone:l}){const[r,c]=T(""),i=P(e,o),$={name:s.name,owner:e.owner||e.session},{submit:d,busy:p,error:u}=gs(async()=>{const{otherHolders:f,sessionClosed:rs}=await ws({path:s.path,entry:e.entry,token:e.token,reason:r,waiterOnly:!o},B.value),F=o&&f?a("locks.take.left",{...$,n:f}):a(`locks.${i}.done`,$);vs(o&&rs?`${F} ${a("locks.close.done",$)}`:F)},l);return t`<${K} small title=${a(`locks.${i}.title`,$)} onClose=${n}>
    <form onSubmit=${d}>
      <p>${a(`locks.${i}.text`,$)}</p>
      ${o&&e.closesSession&&t`<p>${a("locks.close.text",$)}</p>`}
      ${o&&s.holders.some(f=>f.token!==e.token)&&t`<p>${a("locks.take.one",$)}</p>`}
      ${u&&t`<div class="banner bad" role="alert">${u.message}</div>`}
      <label class="field"><span>${a("locks.take.reason")}</span>
        <input name="reason" required maxlength="500" value=${r} onInput=${f=>c(f.target.value)} /></label>
      <${ts} />
      <div class="actions">
        <button type="button" onClick=${n}>${a("cancel")}</button>
        <button class="danger" type="submit" disabled=${p}>${a(`locks.${i}`)}</button>
      </div>
    </form>
  </${K}>`}function Xs({lock:s,holders:e,now:o}){if(s.kind==="SEMAPHORE")return a("locks.told.permits",{n:m(s.held)});if(s.held>1)return a("locks.told.several",{n:m(s.held)});const[n]=e;if(!n)return a("locks.told.nobody");if(n.mode==="DELAY")return a(n.minHoldUntilMs?"locks.told.minHold":"locks.told.lost",{owner:n.owner});const l={owner:n.owner.split(" · ")[0],time:n.heldSinceMs?j(o-n.heldSinceMs):""};return l.time?a("locks.told.since",l):a("locks.told.has",l)}const Js=({lock:s,holders:e,now:o})=>t`<h2 id="told" class="verdict">${a(s.waiting?"locks.told.waiting":"locks.told.alone",{who:Xs({lock:s,holders:e,now:o}),n:m(s.waiting)})}</h2>`,se=({names:s})=>t`<h2>${s.length===2?a("deadlock.two",{one:s[0],two:s[1]}):a("deadlock.circle",{names:[...s,s[0]].join(" → ")})}</h2>`;function ee({place:s,entry:e,session:o,held:n,answer:l,at:r,onTake:c}){const i=P(e,n);return t`<tr>
    <td>${s}</td>
    <td>${a(`locks.mode.${e.mode==="DELAY"&&e.minHoldUntilMs?"MIN_HOLD":e.mode}`)}<${X} entry=${e} answer=${l} at=${r} /></td>
    <th scope="row">${e.owner||"–"}</th>
    <td class="mono" data-label=${a("locks.session")}>${o?t`<a href=${`${h("sessions")}?filter=${o.id}`}>${o.id}</a><${Ss} session=${o} />`:e.session}</td>
    <${H} token=${e.token} />
    <td data-label=${a("locks.since.long")}><${D} ms=${e.sinceMs} now=${l.nowMs} at=${r} /></td>
    <td data-label=${a("locks.granted.long")}>${n?t`<${Z} entry=${e} answer=${l} at=${r} />`:"–"}</td>
    <td class="row-actions">${c&&t`<button type="button" class=${n?"plain danger":"plain"} onClick=${c}
      aria-label=${a(`locks.${i}.of`,{owner:e.owner||e.session})}>${a(`locks.${i}`)}…</button>`}</td>
  </tr>`}function te({lock:s,sessions:e,answer:o,at:n,onTake:l}){const r=v(s.holders,e),c=(i,$,d)=>t`<${ee} key=${i.entry} place=${$} entry=${i} session=${e.get(i.session)} held=${d} answer=${o} at=${n}
    onTake=${l&&(()=>l({lock:s,entry:i,held:d}))} />`;return t`<${Js} lock=${s} holders=${r} now=${o.nowMs} />
    <section class="panel scroll" tabindex="0" aria-label=${a("locks.title")}>
      <table class="stacked">
        <${y} names=${["place","mode","owner","session","token","since.long","granted.long"]} last=${a("locks.actions")} />
        <tbody>
          ${r.map(i=>c(i,t`<span class="badge ok">${a("locks.holds")}</span>`,!0))}
          ${v(s.queue,e).map((i,$)=>c(i,m($+1),!1))}
        </tbody>
      </table>
      ${s.waiting>s.queue.length&&t`<p class="quiet">${a("locks.more",{n:m(s.waiting)})}</p>`}
    </section>`}function oe({path:s}){const[e,o]=T(null),n=q("administer",`path:${s}`).allowed,{answer:l,at:r,error:c,refresh:i}=k(()=>Ms(s),1,[s]),$=G(),d=l?.locks[0],p=g.value.query.get("take")&&n&&d?.held===1&&d.holders[0];return ds(()=>{p&&(o({lock:d,entry:v([p],$)[0],held:!0}),w({take:""},!0))},[!!p]),R(d?.name??s,a("locks.title")),l?t`<div class="page">
    <p><a href="#/locks">${a("locks.back")}</a></p>
    <h1><span class="mono">${d?d.name:s}</span>${d&&t`<${A} lock=${d} />`}</h1>
    ${c&&t`<div class="banner bad" role="alert">${c.message}</div>`}
    ${!d&&t`<section class="panel"><p class="empty">${a(l.layout==="UNKNOWN"?"locks.unknown":"locks.unused")}</p></section>`}
    ${l.locks.map(u=>t`<${te} key=${u.kind} lock=${u} sessions=${$} answer=${l} at=${r} onTake=${n&&o} />`)}
    <${es} path=${s} />
    ${e&&t`<${os} ...${e} onClose=${()=>o(null)}
      onDone=${()=>{o(null),i()}} />`}
  </div>`:t`<${ys} title=${s} error=${c} />`}const as=s=>s.owner||s.session;function ae({cycle:s}){const e=M(s);return t`<ol class="cycle">${s.map((o,n)=>t`<li><strong>${e[n]}</strong>
    <span>${a("deadlock.waits",{name:o.waitsFor.name})} →</span></li>`)}<li><strong>${e[0]}</strong></li></ol>`}function ne({one:s,name:e,next:o,answer:n,at:l,onTake:r}){const{waitsFor:c}=s,i=()=>r({lock:c,entry:{...c,owner:s.owner,session:s.session},held:!1}),$=a(`locks.${P(c,!1)}`);return t`<tr><th scope="row" title=${`${as(s)} ${s.session}`}>${e}</th>
    <td data-label=${a("locks.deadlocks.holds")}><a class="mono" href=${h("locks",s.holds.path)}>${s.holds.name}</a>${!s.holds.held&&t` <span class="badge flat">${a("deadlock.ahead")}</span>`}</td>
    <td data-label=${a("locks.deadlocks.waits")}><a class="mono" href=${h("locks",c.path)}>${c.name}</a></td>
    <td><${D} ms=${s.sinceMs} now=${n.nowMs} at=${l} /></td>
    <td>${a(c.closesSession?"deadlock.frees.now":"deadlock.frees",{owner:o,waiter:e,name:s.holds.name})}</td>
    <td class="row-actions">${r&&c.entry&&t`<button type="button" class="danger" onClick=${i}
      aria-label=${`${$} ${as(s)}`}>${$}…</button>`}</td></tr>`}function le({certain:s,sessions:e,answer:o,at:n,onTake:l}){const r=o.deadlocks.filter(i=>!!i.certain===s).map(i=>v(i.cycle,e));if(r.length===0)return null;const c=m(r.length);return t`${s?t`<div class="banner bad" role="alert">${a("locks.deadlocks.long",{n:c})}</div>`:t`<div class="banner warn" role="status">${a("locks.deadlocks.possible",{n:c})}</div>`}
    ${r.map(i=>t`<${se} names=${M(i)} /><div class="part" key=${i[0].waitsFor.token}><${ae} cycle=${i} /><table class="stacked">
      <${y} names=${["owner","deadlocks.holds","deadlocks.waits","since.held","deadlocks.frees"]} last=${a("locks.actions")} />
      <tbody>${i.map(($,d)=>t`<${ne} one=${$} name=${M(i)[d]} next=${M(i).at(d-1)} answer=${o} at=${n} onTake=${l} />`)}</tbody>
    </table></div>`)}`}function ce({sessions:s,onTake:e}){const{answer:o,at:n}=k(Hs,1);return!o||o.deadlocks.length===0?null:t`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${a("locks.deadlocks")}>
    ${[!0,!1].map(l=>t`<${le} certain=${l} sessions=${s} answer=${o} at=${n} onTake=${e} />`)}
  </section>`}const ie=10,ns=60,re=3,$e=2*ns*1e3,ls=O;function de(s){const e=k(()=>ls({}),ns),o=k(()=>ls({fromMs:Date.now()+s-$e}),re);if(!e.answer&&!e.error)return null;const n=[e,o].flatMap(({answer:l})=>l?.holds??[]).filter(l=>l.outcome!=="HELD");return[...new Map(n.map(l=>[l.token+l.path,l])).values()].sort((l,r)=>(r.endMs??0)-(l.endMs??0)).slice(0,ie)}const E=200,cs=3,ue=6,is={locks:1e3,places:100},me=({lock:s})=>s.waiting===0?t`<span class="quiet">–</span>`:t`${m(s.waiting)}
  <span class="quiet small"> ${M(s.queue).join(", ")}</span>`;function ke({lock:s,answer:e,at:o,onTake:n}){const[l]=s.holders;return t`<tr>
    <th scope="row" class="long"><a class="mono" href=${h("locks",s.path)}>${s.name}</a><${A} lock=${s} /></th>
    <td data-label=${a("locks.holder")}>${l?l.owner||t`<span class="mono">${l.session}</span>`:"–"}${s.held>1&&t` <span class="quiet">+${m(s.held-1)}</span>`}</td>
    <td>${l&&t`<${Z} entry=${l} answer=${e} at=${o} /><${X} entry=${l} answer=${e} at=${o} />`}</td>
    <td data-label=${a("locks.waiting")}><${me} lock=${s} /></td>
    <${H} token=${l?.token} />
    <td class="row-actions">${l&&n&&(s.held>1?t`<a href=${h("locks",s.path)}>${a("locks.take.choose")}</a>`:t`<button type="button" class="plain danger" aria-label=${`${a("locks.release")} ${s.name}`}
        onClick=${()=>n({lock:s,entry:l,held:!0})}>${a("locks.release")}</button>`)}</td>
  </tr>`}function pe({filter:s}){const{answer:e}=k(Cs,5),o=e?.forcedReleases.filter(n=>Os(s,n.name,n.owner,n.session,n.token)||n.token===x(s))??[];return o.length?t`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${a("locks.taken")}><h2>${a("locks.taken")}</h2><table>
    <${y} names=${["taken.when","taken.action","name","owner","token","taken.by","taken.reason"]} />
    <tbody>${o.map(n=>t`<tr key=${n.zxid}>
      <td>${b(n.timeMs)}</td>
      <td>${a(n.held?"locks.take":"locks.dequeue")}</td>
      <td class="mono long">${n.name}</td>
      <td>${n.owner||n.session}</td><${H} token=${n.token} />
      <td>${n.author||"–"} <span class="quiet">${n.from}</span></td>
      <td>${n.reason}</td>
    </tr>`)}</tbody>
  </table></section>`:null}function he({filter:s,shown:e}){const{answer:o,error:n}=k(()=>Ns(s,e),30,[s,e.map(r=>r.path)]),l=o?.length?o:(o||n)&&!e.length&&[As(s)];return l&&t`<p class="row" id="free-locks">${l===o&&a("locks.free")}${l.map(({text:r,href:c})=>t`<a key=${c} href=${c}>${r}</a>`)}</p>`}function fe({answer:s,at:e,filter:o,sessions:n,onTake:l}){const r=s.locks.map(i=>({...i,holders:v(i.holders,n),queue:v(i.queue,n)})),c=xs(r,o,cs);return!o&&!c.length?null:t`<section class="panel scroll" tabindex="0" aria-label=${a("locks.title")}>
    ${c.length>0&&t`<table id="locks" class="stacked">
      <${y} names=${["name","holder","since.held","waiting","token"]} last=${a("locks.actions")} />
      <tbody>${c.slice(0,E).map(i=>t`<${ke} key=${i.path+i.kind} lock=${i} answer=${s} at=${e} onTake=${l} />`)}</tbody>
    </table>`}
    ${o&&!c.length&&t`<p class="quiet">${a("locks.filter.none")}</p>`}
    ${o&&t`<${he} filter=${o} shown=${c} />`}
    ${c.length>E&&t`<p class="quiet">${a("locks.cut",{shown:m(E),total:m(c.length)})}</p>`}
    ${s.locks.length<s.total&&t`<p class="quiet">${a(o?"locks.searched":"locks.cut",{shown:m(s.locks.length),total:m(s.total)})}</p>`}
  </section>`}function be({answer:s,at:e}){const o=de(s.nowMs-e),n=!s.locks.length;return o?o.length?t`${n&&t`<p class="quiet">${a("locks.none")}</p>`}
    <section class="panel" id="latest-holds"><h2>${a("holds.latest")}</h2>
      <${ss} holds=${o} named label=${a("holds.latest")} />
      <details><summary>${a("locks.example")}</summary><${z} /></details>
    </section>`:n&&t`<section class="panel"><div class="empty"><p>${a("locks.none")}</p><${z} /></div></section>`:t`<${C} />`}function ge(){const{answer:s}=k(Ts,10);if(!s?.waiting.some(o=>o>0))return null;const e=s.waiting.length;return t`<${qs} title=${a("figure.waiting")} times=${Ds(s,e)} values=${s.waiting} span=${Rs(s,e,ue)} />`}function we(){R(a("locks.title"));const s=g.value.query.get("order")??"waiting",e=g.value.query.get("filter")??"",o=e.trim()!=="",[n,l]=T(null),r=q("administer","lock:").some,{answer:c,at:i,error:$,refresh:d}=k(()=>o?Ls(x(e),s,is.locks,is.places):Es(s,E,cs),o?5:2,[s,o,x(e)]),p=G();return t`<div class="page">
    <div class="heading"><h1>${a("locks.title")}${c&&t` <span class="quiet">${m(c.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${a("locks.filter")} aria-label=${a("locks.filter")} value=${e}
          onInput=${u=>w({filter:u.target.value},!0)} />
        <label class="choice">${a("locks.order")}<select aria-label=${a("locks.order")} value=${s} onChange=${u=>w({order:u.target.value==="waiting"?"":u.target.value},!0)}>
          ${["waiting","held","name"].map(u=>t`<option value=${u}>${a(`locks.order.${u}`)}</option>`)}
        </select></label>
        <a class="button" href="#/locks?view=history">${a("holds.title")}</a>
      </div></div>
    ${$&&t`<div class="banner bad" role="alert">${$.message}</div>`}
    <${ce} sessions=${p} onTake=${r&&l} />
    ${c?t`<${fe} answer=${c} at=${i} filter=${e.trim()} sessions=${p} onTake=${r&&l} />`:!$&&t`<${C} />`}
    ${c&&!o&&t`<${be} answer=${c} at=${i} />`}
    <${ge} />
    <${pe} filter=${e} />
    ${n&&t`<${os} ...${n} onClose=${()=>l(null)} onDone=${()=>{l(null),d()}} />`}
  </div>`}function ve(){const[s]=g.value.rest;return s?t`<${oe} key=${s} path=${s} />`:g.value.query.get("view")==="history"?t`<${Zs} />`:t`<${we} />`}var Me=Object.freeze({__proto__:null,LocksPage:ve});export{ts as A,Me as l};
