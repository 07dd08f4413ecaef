import{useMemo as us,html as o,useState as T,useEffect as ms}from"../vendor/ui.js";import{au as R,a8 as p,cK as ps,t as a,b8 as W,cL as g,cM as U,A as q,cN as ks,bn as j,bZ as D,r as b,R as G,E as w,l as h,cO as hs,bp as fs,bq as gs,cP as C,F as S,e as bs,aV as K,cQ as ws,ap as vs,G as B,cR as Ms,M as ys,Z as k,cS as Ss,cT as v,c0 as Es,cU as Ls,cV as Hs,cW as Ts,cX as M,cY as O,f as Rs,cZ as qs,bC as Ds,bF as Cs,bG as Os,bE as Ns,c_ as xs,m as As,aa as N,ad as V,c$ as Ps,bQ as z,d0 as _s,d1 as Is,V as Fs}from"./app.js";import"../vendor/diff.js";const Ws=10;function Q(){const s=R("read","server").allowed,{answer:e}=p(s?ps:null,Ws,[s]);return us(()=>new Map((e?.sessions??[]).map(t=>[t.id,t])),[e])}const Us=4e3,js=.4;function Gs(s,e,t){const l=s.flatMap(c=>[c.startMs??c.requestedMs,c.endMs??e]).concat(t?[t.from,Math.min(e,t.to)]:[]),n=Math.max(...l);return{from:Math.min(...l,n-Us),to:n}}function Z(s,e,t){if(t<s.from||e>s.to)return null;const[l,n]=[e,t].map(r=>100*Math.min(1,Math.max(0,(r-s.from)/(s.to-s.from)))),c=Math.max(js,n-l);return{x:`${Math.min(l,100-c)}%`,width:`${c}%`}}function Ks(s,e,t){const l=[...new Set(s.map(e))],n=(l.length>t?l.slice(0,t-1):l).sort(),c=s.filter(r=>!n.includes(e(r)));return[...n.map(r=>({label:r,holds:s.filter(i=>e(i)===r)})),...c.length?[{label:null,holds:c}]:[]]}const Bs=10,Vs=[0,.25,.5,.75,1],x=s=>s.owner||s.session;function Y(s){return s.lost?"lost":s.durationMs===null?"uncertain":"held"}function E({span:s,from:e,to:t,kind:l,title:n="",y:c=0,height:r=24}){const i=Z(s,e,t);return i&&o`<rect class=${`hold-${l}`} ...${i} y=${c} height=${r} rx=${c?2:0}>${n&&o`<title>${n}</title>`}</rect>`}const zs=s=>[s.name,x(s),s.startMs!==null&&g(s.startMs),s.durationMs!==null&&U(s.durationMs),a(`holds.outcome.${s.outcome}`)].filter(Boolean).join(" · ");function Qs({history:s,span:e,selected:t,labelOf:l}){const n=r=>o`<svg width="100%" height="24">
    ${s.gaps.map(i=>o`<${E} span=${e} from=${i.fromMs} to=${i.toMs} kind="gap" title=${a(`holds.gap.${i.reason}`)} />`)}
    ${t&&o`<${E} span=${e} ...${t} kind="selected" />`}
    ${r.filter(i=>i.waitMs).map(i=>o`<${E} span=${e} from=${i.requestedMs} to=${i.startMs} kind="waiting" y=${11} height=${2} />`)}
    ${[...r].sort((i,$)=>i.lost-$.lost).map(i=>o`<${E} span=${e} from=${i.startMs??i.requestedMs} to=${i.endMs??s.nowMs}
      kind=${Y(i)} title=${zs(i)} y=${i.lost?2:6} height=${i.lost?20:12} />`)}
  </svg>`,c=new Set([...s.holds.map(Y),s.holds.some(r=>r.waitMs)&&"waiting",s.gaps.some(r=>Z(e,r.fromMs,r.toMs))&&"gap",t&&"selected"]);return o`<div class="hold-timeline" role="img" aria-label=${a("holds.timeline")}>
    ${Ks(s.holds,l,Bs).map(({label:r,holds:i})=>o`<bdi title=${r}>${r??a("holds.others")}</bdi>${n(i)}`)}
    <div class="hold-axis">${Vs.map(r=>o`<span>${W(e.from+r*(e.to-e.from))}</span>`)}</div>
    <div class="hold-legend">${["held","lost","waiting","uncertain","gap","selected"].filter(r=>c.has(r)).map(r=>o`<span class=${`hold-${r}`}>${a(`holds.legend.${r}`)}</span>`)}</div>
  </div>`}const X={ELECTION:"locks.election",SEMAPHORE:"locks.semaphore",OTHER:"locks.other"},A=({lock:s})=>s.kind in X&&o` <span class="badge flat">${a(X[s.kind])}</span>`,y=({names:s,last:e})=>o`<thead><tr>
  ${s.map(t=>o`<th scope="col">${a(`locks.${t}`)}</th>`)}
  ${e&&o`<th scope="col"><span class="unseen">${e}</span></th>`}</tr></thead>`;function J({entry:s,answer:e,at:t}){return s.heldSinceMs?o`<${q} ms=${s.heldSinceMs} now=${e.nowMs} at=${t} />`:e.knownSinceMs?o`<span class="whole">${a("locks.before",{time:W(e.knownSinceMs)})}</span>`:"–"}function ss({entry:s,answer:e,at:t}){const l=s.minHoldUntilMs?s.minHoldUntilMs-e.nowMs-Math.max(0,ks.value-t):0;return l>0?o` <span class="badge flat">${a("locks.minHold",{time:j(l)})}</span>`:null}const L=({token:s})=>o`<td class="mono" data-label=${a("locks.token")} title=${s&&`0x${BigInt(s).toString(16)}`}>${s}</td>`,P=6e4,H={minute:0,hour:60*P,day:1440*P},_=3,es=s=>s===null?"–":U(s);function Zs({hold:s,named:e}){const t=s.lost?"bad":{HELD:"ok",UNKNOWN:"warn"}[s.outcome]??"flat";return o`<tr>
    ${e&&o`<td class="long"><a class="mono" href=${h("locks",s.path)}>${s.name}</a><${A} lock=${s} /></td>`}
    <th scope="row" class="long" title=${`${a("locks.session")} ${s.session}`}><bdi>${x(s)}</bdi>${s.mode==="READER"&&o` <span class="badge flat">${a("locks.mode.READER")}</span>`}</th>
    <td>${s.startMs===null?a("holds.after",{time:g(s.requestedMs)}):g(s.startMs)}</td>
    <td data-label=${a("locks.duration")}>${es(s.durationMs)}</td>
    <td data-label=${a("locks.wait")}>${es(s.waitMs)}</td>
    <${L} token=${s.token} />
    <td><span class=${`badge ${t}`}>${a(`holds.outcome.${s.outcome}`)}</span></td>
  </tr>`}const ts=({holds:s,named:e,label:t})=>o`<div class="scroll" role="group" tabindex="0" aria-label=${t}><table class="stacked">
  <${y} names=${[...e?["name"]:[],"holder","granted.long","duration","wait","token","outcome"]} />
  <tbody>${s.map(l=>o`<${Zs} key=${l.token+l.path} hold=${l} named=${e} />`)}</tbody>
</table></div>`;function Ys({history:{gaps:s,servers:e}}){const t=l=>o`<p>${a(l.fromMs?"holds.missing":"holds.missing.before",{from:g(l.fromMs),to:g(l.toMs),reason:a(`holds.gap.${l.reason}`)})}</p>`;return s.length>0&&o`<div class="banner warn" id="history-gaps"><div>
    ${s.length>_&&o`<details><summary>${a("holds.missing.earlier")}</summary>${s.slice(0,-_).map(t)}</details>`}
    ${s.slice(-_).map(t)}
    <p>${a("holds.server",{id:e.join(", ")})}</p>
  </div></div>`}function Xs({atMs:s,around:e,lost:t}){const l=c=>S(c,!0),n=({target:c})=>c.validity.valid&&l({at:c.value&&new Date(c.value).toISOString()});return o`<div class="row">
    <label class="choice">${a("holds.at")}<input type="datetime-local" name="at" min="2000-01-01T00:00" max="9999-12-31T23:59" title=${fs()}
      defaultValue=${s?gs(s):""} onInput=${n} /></label>
    <select aria-label=${a("holds.period")} disabled=${!s} value=${e} onChange=${c=>l({around:c.target.value})}>
      ${Object.keys(H).map(c=>o`<option value=${c}>${a(`holds.around.${c}`)}</option>`)}
    </select>
    <label class="choice"><input type="checkbox" name="lost" checked=${t} onChange=${c=>l({lost:c.target.checked?"true":""})} />${a("holds.lost")}</label>
  </div>`}async function Js(s){const e=await C(s);if(e.holds.length||!s.fromMs||s.before)return e;const{holds:t,gaps:l}=await C({...s,fromMs:null,limit:1});return t.length?{...e,holds:t,gaps:l.filter(n=>n.toMs>=t[0].endMs),preceding:!0}:e}function os({path:s}){const{query:e}=b.value,t=Date.parse(e.get("at")??""),l=Object.keys(H).find($=>$===e.get("around"))??"minute",n=t?{from:t,to:t+P-1}:null,c={path:s,lost:e.has("lost"),fromMs:n&&n.from-H[l],toMs:n&&n.to+H[l]},r=G($=>Js({...c,before:$}),s&&!n?5:30,[c]),{answer:i}=r;return o`<section class="panel" id="lock-history">
    <div class="heading"><h2>${a(s?"holds.title":"holds.all")}</h2><${Xs} atMs=${t} around=${l} lost=${c.lost} /></div>
    ${i&&o`<${Ys} history=${i} />`}
    ${i?.preceding&&o`<p class="banner plain" role="status">${a("holds.preceding")}</p>`}
    ${i?.holds.length>0&&o`
      <${Qs} history=${i} span=${Gs(i.holds,i.nowMs,n)} selected=${n} labelOf=${s?x:$=>$.name} />
      <${ts} holds=${i.holds} named=${!s} label=${a("holds.title")} />`}
    <${w} ...${r} empty=${!i?.holds.length&&a("holds.none")} />
  </section>`}function se(s){s.preventDefault(),location.hash=h("locks",hs(s.target.elements.lock.value.trim()))}function ee(){return D(a("holds.title"),a("locks.title")),o`<div class="page">
    <p><a href="#/locks">${a("locks.back")}</a></p>
    <div class="heading"><h1>${a("holds.title")}</h1>
      <form class="row" onSubmit=${se}>
        <input name="lock" size="32" required placeholder=${a("holds.name")} aria-label=${a("holds.name")} /><button type="submit">${a("holds.open")}</button>
      </form></div>
    <${os} path="" />
  </div>`}function as(){const s=bs.value?.name;return o`<label class="field"><span>${a("sign.author")}</span>
    ${s?o`<output name="author">${s}</output>`:o`<input name="author" required pattern=".*\\S.*" maxlength="100" autocomplete="name" value=${K.value}
        onInput=${e=>ws(e.target.value)} />`}</label>`}const I=(s,e)=>e?"take":s.closesSession?"close":"dequeue";function ns({lock:s,entry:e,held:t,onClose:l,onDone:n}){const[c,r]=T(""),i=I(e,t),$={name:s.name,owner:e.owner||e.session},{submit:d,busy:m,error:u}=vs(async()=>{const{otherHolders:f,sessionClosed:ds}=await Ms({path:s.path,entry:e.entry,token:e.token,reason:c,waiterOnly:!t},K.value),F=t&&f?a("locks.take.left",{...$,n:f}):a(`locks.${i}.done`,$);ys(t&&ds?`${F} ${a("locks.close.done",$)}`:F)},n);return o`<${B} small title=${a(`locks.${i}.title`,$)} onClose=${l}>
    <form onSubmit=${d}>
      <p>${a(`locks.${i}.text`,$)}</p>
      ${t&&e.closesSession&&o`<p>${a("locks.close.text",$)}</p>`}
      ${t&&s.holders.some(f=>f.token!==e.token)&&o`<p>${a("locks.take.one",$)}</p>`}
      ${u&&o`<div class="banner bad" role="alert">${u.message}</div>`}
      <label class="field"><span>${a("locks.take.reason")}</span>
        <input name="reason" required maxlength="500" value=${c} onInput=${f=>r(f.target.value)} /></label>
      <${as} />
      <div class="actions">
        <button type="button" onClick=${l}>${a("cancel")}</button>
        <button class="danger" type="submit" disabled=${m}>${a(`locks.${i}`)}</button>
      </div>
    </form>
  </${B}>`}function te({lock:s,holders:e,now:t}){if(s.kind==="SEMAPHORE")return a("locks.told.permits",{n:k(s.held)});if(s.held>1)return a("locks.told.several",{n:k(s.held)});const[l]=e;if(!l)return a("locks.told.nobody");if(l.mode==="DELAY")return a(l.minHoldUntilMs?"locks.told.minHold":"locks.told.lost",{owner:l.owner});const n={owner:l.owner.split(" · ")[0],time:l.heldSinceMs?j(t-l.heldSinceMs):""};return n.time?a("locks.told.since",n):a("locks.told.has",n)}const oe=({lock:s,holders:e,now:t})=>o`<h2 id="told" class="verdict">${a(s.waiting?"locks.told.waiting":"locks.told.alone",{who:te({lock:s,holders:e,now:t}),n:k(s.waiting)})}</h2>`,ae=({names:s})=>o`<h2>${s.length===2?a("deadlock.two",{one:s[0],two:s[1]}):a("deadlock.circle",{names:[...s,s[0]].join(" → ")})}</h2>`;function ne({place:s,entry:e,session:t,held:l,answer:n,at:c,onTake:r}){const i=I(e,l);return o`<tr>
    <td>${s}</td>
    <td>${a(`locks.mode.${e.mode==="DELAY"&&e.minHoldUntilMs?"MIN_HOLD":e.mode}`)}<${ss} entry=${e} answer=${n} at=${c} /></td>
    <th scope="row">${e.owner||"–"}</th>
    <td class="mono" data-label=${a("locks.session")}>${t?o`<a href=${`${h("sessions")}?filter=${t.id}`}>${t.id}</a><${Hs} session=${t} />`:e.session}</td>
    <${L} token=${e.token} />
    <td data-label=${a("locks.since.long")}><${q} ms=${e.sinceMs} now=${n.nowMs} at=${c} /></td>
    <td data-label=${a("locks.granted.long")}>${l?o`<${J} entry=${e} answer=${n} at=${c} />`:"–"}</td>
    <td class="row-actions">${r&&o`<button type="button" class=${l?"plain danger":"plain"} onClick=${r}
      aria-label=${a(`locks.${i}.of`,{owner:e.owner||e.session})}>${a(`locks.${i}`)}…</button>`}</td>
  </tr>`}function le({lock:s,sessions:e,answer:t,at:l,onTake:n}){const c=v(s.holders,e),r=(i,$,d)=>o`<${ne} key=${i.entry} place=${$} entry=${i} session=${e.get(i.session)} held=${d} answer=${t} at=${l}
    onTake=${n&&(()=>n({lock:s,entry:i,held:d}))} />`;return o`<${oe} lock=${s} holders=${c} now=${t.nowMs} />
    <section class="panel scroll" tabindex="0" aria-label=${a("locks.title")}>
      <table class="stacked">
        <${y} names=${["place","mode","owner","session","token","since.long","granted.long"]} last=${a("locks.actions")} />
        <tbody>
          ${c.map(i=>r(i,o`<span class="badge ok">${a("locks.holds")}</span>`,!0))}
          ${v(s.queue,e).map((i,$)=>r(i,k($+1),!1))}
        </tbody>
      </table>
      <${Ls} shown=${s.holders.length+s.queue.length} total=${s.held+s.waiting} path=${s.path} />
    </section>`}function ie({path:s}){const[e,t]=T(null),l=R("administer",`path:${s}`).allowed,{answer:n,at:c,error:r,refresh:i}=p(()=>Ss(s),1,[s]),$=Q(),d=n?.locks[0],m=b.value.query.get("take")&&l&&d?.held===1&&d.holders[0];return ms(()=>{m&&(t({lock:d,entry:v([m],$)[0],held:!0}),S({take:""},!0))},[!!m]),D(d?.name??s,a("locks.title")),n?o`<div class="page">
    <p><a href="#/locks">${a("locks.back")}</a></p>
    <h1><span class="mono">${d?d.name:s}</span>${d&&o`<${A} lock=${d} />`}</h1>
    ${r&&o`<div class="banner bad" role="alert">${r.message}</div>`}
    ${!d&&o`<section class="panel"><p class="empty">${a(n.layout==="UNKNOWN"?"locks.unknown":"locks.unused")}</p></section>`}
    ${n.locks.map(u=>o`<${le} key=${u.kind} lock=${u} sessions=${$} answer=${n} at=${c} onTake=${l&&t} />`)}
    <${os} path=${s} />
    ${e&&o`<${ns} ...${e} onClose=${()=>t(null)}
      onDone=${()=>{t(null),i()}} />`}
  </div>`:o`<${Es} title=${s} error=${r} />`}const ls=s=>s.owner||s.session;function ce({cycle:s}){const e=M(s);return o`<ol class="cycle">${s.map((t,l)=>o`<li><strong>${e[l]}</strong>
    <span>${a("deadlock.waits",{name:t.waitsFor.name})} →</span></li>`)}<li><strong>${e[0]}</strong></li></ol>`}function re({one:s,name:e,next:t,answer:l,at:n,onTake:c}){const{waitsFor:r}=s,i=()=>c({lock:r,entry:{...r,owner:s.owner,session:s.session},held:!1}),$=a(`locks.${I(r,!1)}`);return o`<tr><th scope="row" title=${`${ls(s)} ${s.session}`}>${e}</th>
    <td data-label=${a("locks.deadlocks.holds")}><a class="mono" href=${h("locks",s.holds.path)}>${s.holds.name}</a>${!s.holds.held&&o` <span class="badge flat">${a("deadlock.ahead")}</span>`}</td>
    <td data-label=${a("locks.deadlocks.waits")}><a class="mono" href=${h("locks",r.path)}>${r.name}</a></td>
    <td><${q} ms=${s.sinceMs} now=${l.nowMs} at=${n} /></td>
    <td>${a(r.closesSession?"deadlock.frees.now":"deadlock.frees",{owner:t,waiter:e,name:s.holds.name})}</td>
    <td class="row-actions">${c&&r.entry&&o`<button type="button" class="danger" onClick=${i}
      aria-label=${`${$} ${ls(s)}`}>${$}…</button>`}</td></tr>`}function $e({certain:s,sessions:e,answer:t,at:l,onTake:n}){const c=t.deadlocks.filter(i=>!!i.certain===s).map(i=>v(i.cycle,e));if(c.length===0)return null;const r=k(c.length);return o`${s?o`<div class="banner bad" role="alert">${a("locks.deadlocks.long",{n:r})}</div>`:o`<div class="banner warn" role="status">${a("locks.deadlocks.possible",{n:r})}</div>`}
    ${c.map(i=>o`<${ae} names=${M(i)} /><div class="part" key=${i[0].waitsFor.token}><${ce} cycle=${i} /><table class="stacked">
      <${y} names=${["owner","deadlocks.holds","deadlocks.waits","since.held","deadlocks.frees"]} last=${a("locks.actions")} />
      <tbody>${i.map(($,d)=>o`<${re} one=${$} name=${M(i)[d]} next=${M(i).at(d-1)} answer=${t} at=${l} onTake=${n} />`)}</tbody>
    </table></div>`)}`}function de({sessions:s,onTake:e}){const t=p(Ts,1),{answer:l,at:n,error:c}=t;return!l||l.deadlocks.length===0?c?.status!==403&&o`<${w} ...${t} optional />`:o`<section class="panel scroll" id="deadlocks" tabindex="0" aria-label=${a("locks.deadlocks")}>
    ${[!0,!1].map(r=>o`<${$e} certain=${r} sessions=${s} answer=${l} at=${n} onTake=${e} />`)}
  </section>`}const ue=10,is=60,me=3,pe=2*is*1e3,cs=C;function ke(s){const e=p(()=>cs({}),is),t=p(()=>cs({fromMs:Date.now()+s-pe}),me);if(!e.answer)return{error:e.error,refresh:e.refresh};const l=[e,t].flatMap(({answer:c})=>c?.holds??[]).filter(c=>c.outcome!=="HELD");return{holds:[...new Map(l.map(c=>[c.token+c.path,c])).values()].sort((c,r)=>(r.endMs??0)-(c.endMs??0)).slice(0,ue)}}const rs=20,$s=3,he=6,fe=100,ge=({lock:s})=>s.waiting===0?o`<span class="quiet">–</span>`:o`${k(s.waiting)}
  <span class="quiet small"> ${M(s.queue).join(", ")}</span>`;function be({lock:s,answer:e,at:t,onTake:l}){const[n]=s.holders;return o`<tr>
    <th scope="row" class="long"><a class="mono" href=${h("locks",s.path)}>${s.name}</a><${A} lock=${s} /></th>
    <td data-label=${a("locks.holder")}>${n?n.owner||o`<span class="mono">${n.session}</span>`:"–"}${s.held>1&&o` <span class="quiet">+${k(s.held-1)}</span>`}</td>
    <td>${n&&o`<${J} entry=${n} answer=${e} at=${t} /><${ss} entry=${n} answer=${e} at=${t} />`}</td>
    <td data-label=${a("locks.waiting")}><${ge} lock=${s} /></td>
    <${L} token=${n?.token} />
    <td class="row-actions">${n&&l&&(s.held>1?o`<a href=${h("locks",s.path)}>${a("locks.take.choose")}</a>`:o`<button type="button" class="plain danger" aria-label=${`${a("locks.release")} ${s.name}`}
        onClick=${()=>l({lock:s,entry:n,held:!0})}>${a("locks.release")}</button>`)}</td>
  </tr>`}function we({filter:s}){const e=p(xs,5),t=e.answer?.forcedReleases.filter(n=>As(s,n.name,n.owner,n.session,n.token)||n.token===O(s))??[],l=N(t,[s],rs);return t.length?o`<section class="panel scroll" id="interventions" tabindex="0" aria-label=${a("locks.taken")}><h2>${a("locks.taken")}</h2><table>
    <${y} names=${["taken.when","taken.action","name","owner","token","taken.by","taken.reason"]} />
    <tbody>${l.rows.map(n=>o`<tr key=${n.zxid}>
      <td>${g(n.timeMs)}</td>
      <td>${a(n.held?"locks.take":"locks.dequeue")}</td>
      <td class="mono long">${n.name}</td>
      <td>${n.owner||n.session}</td><${L} token=${n.token} />
      <td>${n.author||"–"} <span class="quiet">${n.from}</span></td>
      <td>${n.reason}</td>
    </tr>`)}</tbody>
  </table><${V} ...${l} /></section>`:o`<${w} ...${e} optional />`}function ve({filter:s,shown:e}){const t=p(()=>_s(s,e),30,[s,e.map(r=>r.path)]),{rows:l,...n}=N(t.answer??[],[s],rs),c=l.length?l:(t.answer||t.error)&&!e.length&&[Is(s)];return o`${c&&o`<p class="row" id="free-locks">${c===l&&a("locks.free")}${c.map(({text:r,href:i})=>o`<a key=${i} href=${i}>${r}</a>`)}</p>`}
    <${w} ...${t} ...${n} optional />`}function Me({answer:s,at:e,filter:t,sessions:l,onTake:n}){const c=s.locks.map($=>({...$,holders:v($.holders,l),queue:v($.queue,l)})),r=Ps(c,t,$s),i=N(r,[t]);return!t&&!r.length?null:o`<section class="panel scroll" tabindex="0" aria-label=${a("locks.title")}>
    ${r.length>0&&o`<table id="locks" class="stacked">
      <${y} names=${["name","holder","since.held","waiting","token"]} last=${a("locks.actions")} />
      <tbody>${i.rows.map($=>o`<${be} key=${$.path+$.kind} lock=${$} answer=${s} at=${e} onTake=${n} />`)}</tbody>
    </table>`}
    <${V} ...${i} />
    ${t&&!r.length&&o`<p class="quiet">${a("locks.filter.none")}</p>`}
    ${t&&o`<${ve} filter=${t} shown=${r} />`}
  </section>`}function ye({answer:s,at:e}){const{holds:t,...l}=ke(s.nowMs-e),n=!s.total,c=n&&o`<p class="quiet">${a("locks.none")}</p>`;return t?t.length?o`${c}
    <section class="panel" id="latest-holds"><h2>${a("holds.latest")}</h2>
      <${ts} holds=${t} named label=${a("holds.latest")} />
      <details><summary>${a("locks.example")}</summary><${z} /></details>
    </section>`:n&&o`<section class="panel"><div class="empty"><p>${a("locks.none")}</p><${z} /></div></section>`:o`${c}<${w} ...${l} />`}function Se(){const{answer:s}=p(Ds,10);if(!s?.waiting.some(t=>t>0))return null;const e=s.waiting.length;return o`<${Cs} title=${a("figure.waiting")} times=${Os(s,e)} values=${s.waiting} span=${Ns(s,e,he)} />`}function Ee(){D(a("locks.title"));const s=b.value.query.get("order")??"waiting",e=b.value.query.get("filter")??"",t=e.trim()!=="",[l,n]=T(null),c=R("administer","lock:").some,r=G(u=>t?Rs(O(e),s,fe):qs(s,Fs,$s,u),t?5:2,[s,t,O(e)]),{answer:i,at:$,refresh:d}=r,m=Q();return o`<div class="page">
    <div class="heading"><h1>${a("locks.title")}${i&&o` <span class="quiet">${k(i.total)}</span>`}</h1>
      <div class="row">
        <input type="search" size="32" placeholder=${a("locks.filter")} aria-label=${a("locks.filter")} value=${e}
          onInput=${u=>S({filter:u.target.value},!0)} />
        <label class="choice">${a("locks.order")}<select aria-label=${a("locks.order")} value=${s} onChange=${u=>S({order:u.target.value==="waiting"?"":u.target.value},!0)}>
          ${["waiting","held","name"].map(u=>o`<option value=${u}>${a(`locks.order.${u}`)}</option>`)}
        </select></label>
        <a class="button" href="#/locks?view=history">${a("holds.title")}</a>
      </div></div>
    <${de} sessions=${m} onTake=${c&&n} />
    ${i&&o`<${Me} answer=${i} at=${$} filter=${e.trim()} sessions=${m} onTake=${c&&n} />`}
    <${w} ...${r} />
    ${i&&!t&&o`<${ye} answer=${i} at=${$} />`}
    <${Se} />
    <${we} filter=${e} />
    ${l&&o`<${ns} ...${l} onClose=${()=>n(null)} onDone=${()=>{n(null),d()}} />`}
  </div>`}function Le(){const[s]=b.value.rest;return s?o`<${ie} key=${s} path=${s} />`:b.value.query.get("view")==="history"?o`<${ee} />`:o`<${Ee} />`}var He=Object.freeze({__proto__:null,LocksPage:Le});export{as as A,He as l};
