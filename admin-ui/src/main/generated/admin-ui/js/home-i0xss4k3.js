import{html as t,useState as h,useEffect as ie}from"../vendor/ui.js";import{t as n,f as p,u as le,a as ce,S as $e,e as E,i as de,r as ue,b as pe,c as b,d as me,g as fe,h as T,I as g,l as v,N as O,G as he,m as ve,j as ge,p as be,k as ke,C as ye,s as we,n as P,o as Se,q as A,v as Ee,w as C,x,U as Oe,y as j,z as Ce,A as w,B as Ne,D as Ie,E as V,F as S,H as Re,J as _,K as W,L as Le,M as N,O as qe,P as De,Q as H,R as B,T as Me,V as Te,W as U,X as Pe,Y as Ae,Z as xe,_ as je,$ as Ve,a0 as _e,a1 as We,a2 as He,a3 as Be}from"./app.js";const Z=3,F=80,I=new Map;function R(e){const s=E(e);return s.length>F?`${s.slice(0,F)}…`:s}async function Ue({namespace:e,number:s}){if(await de(e))return null;const{changes:a}=await ue(e,s),l=i=>i.value===null||pe(i)?i:{kept:!1};return a.map(({key:i,kind:o,before:r,after:c})=>({key:i,kind:o,before:l(r),after:l(c)}))}function Ze(e){const s=`${e.namespace} ${e.number} ${e.timeMs}`,a=I.get(s)??Ue(e);return I.set(s,a),a.catch(()=>I.delete(s)),a}const L=e=>e.changed>Z?n("timeline.keys",{n:p(e.changed),key:R(e.keys[0])}):e.keys.map(R).join(", ");function Fe({event:e,address:s,early:a}){const[l,i]=le(e.changed<=Z?()=>(a?Promise.resolve():ce).then(()=>Ze(e)):null);return t`<span ref=${l}>${i?.map(({key:o,kind:r,before:c,after:$},d)=>t`${d>0&&", "}<a href=${s}>${R(o)}</a> ${r==="DELETE"?n("kind.DELETE"):t`<${$e} name=${o} before=${c} after=${$} />`}`)??t`<a href=${s}>${L(e)}</a>`}</span>`}const Ge=3,ze=30,Je=4,q=500,Ke=1e3,Qe={release:"release",gray:"gray",leader:"leader",down:"offline",up:"server",joined:"plus",left:"close",started:"refresh",lock:"locks"};function Ye({event:e,early:s}){const a=`${v("config",e.namespace)}?tab=releases&release=${e.number}`;return t`<${O} ns=${e.namespace} /> <${Fe} event=${e} address=${a} early=${s} /> <span class="quiet">· ${e.author}${e.comment&&` · “${e.comment}”`}</span>`}const Xe=({event:e})=>t`<${O} ns=${e.namespace} /> <a href=${`${v("config",e.namespace)}?tab=releases`}>${L(e)}</a>${" "}
  <${he} event=${e} /> <span class="quiet">· ${e.author}${e.comment&&` · “${e.comment}”`}</span>`,es=({event:e})=>t`${n(e.held===!1?"timeline.dequeued":"timeline.lock",{name:e.name,owner:e.owner||e.session})}
  <span class="quiet"> ${e.author}${e.reason&&` · “${e.reason}”`}</span>`;function ss({event:e,early:s}){return e.kind==="release"?t`<${Ye} event=${e} early=${s} />`:e.kind==="gray"?t`<${Xe} event=${e} />`:e.kind==="lock"?t`<${es} event=${e} />`:t`<span class=${e.kind==="down"?"bad":""}>${n(`timeline.${e.kind}`,{id:e.server})}</span>
    ${e.kind==="down"&&e.seenBy&&t` <span class="quiet">${n("timeline.seen",{n:e.seenBy.length,ids:e.seenBy.join(", ")})}</span>`}`}function G({span:e}){const[s,a]=h(ze),l=e?Ke:s,{answer:i,error:o}=b(()=>me(l),Ge,[l]);if(o&&!i)return t`<p class="quiet">${o.message}</p>`;if(!i)return t`<${fe} />`;const r=i.events.filter(u=>!e||u.timeMs>=e.from&&u.timeMs<=e.to).slice(0,q),c=e&&i.events.length===l&&i.events.at(-1).timeMs>e.from,$=!c&&i.events.length<l&&i.serversSinceMs>(e?.from??0),d=r.filter(u=>u.kind==="release").slice(0,Je),m=$&&t`<p class="quiet">${n("timeline.since",{time:T(i.serversSinceMs)})}</p>`;return r.length?t`<ol class="timeline" id="timeline">${r.map(u=>t`<li key=${`${u.timeMs} ${u.kind} ${u.namespace??u.server} ${u.number} ${u.zxid}`}>
      <span class="quiet">${T(u.timeMs)}</span><${g} name=${Qe[u.kind]} /><span><${ss} event=${u} early=${d.includes(u)} /></span></li>`)}</ol>
    ${m}
    ${c&&t`<p class="quiet">${n("timeline.far")}</p>`}
    ${!e&&i.events.length===l&&l<q&&t`<p><button type="button" onClick=${()=>a(Math.min(q,l*4))}>${n("timeline.more")}</button></p>`}`:t`<p class="quiet" id="timeline">${n(c?"timeline.far":e?"timeline.nothing":"timeline.none")}</p>${m}`}const ns=10,y=[1,6],as=["commits","sessions","waiting"];function ts({hours:e,span:s,whole:a,end:l,onChoose:i}){const o=(c,$)=>{const d=$&&Ee($,l);d&&i(c==="from"?C(d,s.to):C(s.from,d))},r=c=>t`<input size="5" pattern="([01]?\\d|2[0-3]):[0-5]\\d" name=${c} required aria-label=${n(`span.${c}`)} key=${A(s[c])} defaultValue=${A(s[c])} onChange=${$=>$.target.reportValidity()&&o(c,$.target.value)} />`;return t`<div class="row" id="span" role="group" aria-label=${n("span.title")}>
    ${y.map(c=>t`<button type="button" aria-pressed=${String(a&&c===e)} onClick=${()=>P({hours:c===y.at(-1)?"":c,span:""},!0)}>${n("span.hours",{n:c})}</button>`)}
    ${r("from")}–${r("to")}
    <button type="button" id="whole" disabled=${a} onClick=${()=>i(null)}>${n("span.whole")}</button></div>`}function rs(){const{answer:e,error:s}=b(ve,ns),{query:a}=ge.value,l=y.find(d=>d===Number(a.get("hours")))??y[y.length-1],i=be(a),o=d=>P({span:Se(d)},!0),r=e?.commits.length??0,c=e?.toMs?e:{toMs:Date.now(),stepMs:0},$=i??ke(c,r,l);return t`<div class="row"><h2>${n("timeline.title")}</h2><span class="spacer"></span>
      <${ts} hours=${l} span=${$} whole=${!i} end=${c.toMs} onChoose=${o} /></div>
    <div class="columns">
      <section class="panel" aria-label=${n("timeline.title")}><${G} span=${i} /></section>
      <div class="part">${(e||!s)&&as.map(d=>t`<${ye} key=${d} title=${n(`figure.${d}`)} times=${we(c,r)} values=${e?.[d]??[]}
        span=${$} onSpan=${(m,u)=>o(C(m,u))} onWhole=${()=>o(null)} />`)}</div>
    </div>`}const z={running:"ok",completed:"ok",scheduled:"",paused:"warn","rolled-back":"bad"},J=e=>e==="all"?n("audience.all"):e==="gate"?n("rollout.gate"):e.endsWith("%")?e:n("rollout.count",{n:p(Number(e))}),K=({number:e,steps:s})=>n(s.length?"rollout.name":"rollout.name.scheduled",{n:e}),os=e=>n(`rollout.duration.${j(e)}`,{n:p(e/Oe[j(e)])}),Q=e=>e.length?n("rollout.plan.exclude",{names:E(e.join(", "))}):"",is=({steps:e=[],holdMs:s=0,onHarm:a,exclude:l=[],allowUnverified:i,at:o},r=!0)=>[o&&n("rollout.plan.at",{time:x(Date.parse(o))}),r&&e.map(J).join(" → "),e.length>0&&n("rollout.plan.hold",{time:os(s)}),e.length>0&&n(`rollout.plan.${a}`),Q(l),i&&n("rollout.plan.unverified")].filter(Boolean).join(" · "),Y=({state:e,unverified:s})=>s&&z[e]==="ok"?"warn":z[e]??"warn",X=({rollout:e})=>t`<span class="badge ${Y(e)}">${n(`rollout.state.${e.state}`)}${e.unverified&&` · ${n("rollout.unverified")}`}</span>`,ls=["required","undecided","unsteady","crashing","still-crashing","unobservable","excused"],ee=e=>E(e.map(s=>s.application||"–").join(", ")),cs=({rollout:{coverage:e=[]}})=>ls.map(s=>{const a=ee(e.filter(l=>l.role===s));return a&&t`<p key=${s} class="quiet" data-role=${s}>${n(`rollout.role.${s}`,{names:a})}</p>`}),se=({event:{cause:e,key:s,instances:a}})=>n(`rollout.cause.${e}`,{key:s??"",names:a.join(", ")});function ne({draft:{outdated:e,live:s,declined:a,approvedBy:l,approvalsMissing:i,byProgram:o}}){const[r,c]=e?["bad",n("drafts.outdated",{n:s})]:a?["bad",n("drafts.declined",a)]:l?["ok",n("drafts.approved",{by:l})]:["warn",i>0&&n(o?"drafts.waits.program":"drafts.waits",{n:i})];return c&&t`<span class="badge wraps ${r}">${c}</span>`}function $s({rollout:{steps:e,step:s=0,state:a,active:l,reach:i}}){const o=c=>c<s||a==="completed"?"done":c>s?"ahead":l?"current":"stopped",r={done:"applied",current:"right",stopped:"close"};return t`<ol class="steps" aria-label=${n("rollout.steps")}>${e.map((c,$)=>{const d=o($+1);return t`<li key=${$} class=${d} aria-current=${d==="current"?"step":void 0}>${r[d]&&t`<${g} name=${r[d]} />`}${J(c)}${a&&d!=="current"&&t`<span class="unseen">: ${n(`rollout.step.${d}`)}</span>`}
      <span class="reach">${i?.steps.find(m=>m.step===c)?.applications.map(m=>n("rollout.reach",{name:m.application||"–",n:p(m.instances),all:p(m.total)})).join(" · ")}</span></li>`})}</ol>`}const ds=3,us=()=>b(()=>Ce(),ds),k=({icon:e,tone:s,href:a,name:l,children:i})=>t`<li class=${s}><${g} name=${e} /><a href=${a}>${l}</a>${i}</li>`;function ae({rollout:e}){const{namespace:s,active:a,keys:l,outcome:i,at:o,step:r,steps:c}=e;return t`<${k} icon=${w(e)?"wait":"gray"} tone=${a?i?"":"plain":"bad"} href=${v("config",s)} name=${`${s}: ${K(e)}`}>
    <${X} rollout=${e} /><span class="mono">${L({changed:l.length,keys:l.map($=>$.key)})}</span>
    <span>${i?.cause?t`<${se} event=${i} />`:w(e)?x(Date.parse(o)):a&&n("rollout.step",{n:Math.max(1,r),all:c.length})}</span></${k}>`}function ps({work:{rollouts:e,rejected:s,reviews:a,unknown:l}}){if(l)return t`<li><${g} name="warning" /><span>${n("pending.unknown")}</span></li>`;const i=o=>e.filter(o).map(r=>t`<${ae} rollout=${r} />`);return t`${i(o=>!o.active&&!Ne(o))}
    ${s.map(({namespace:o,key:r,instances:c})=>t`<${k} icon="refused" tone="bad" href=${`${v("config",o,r)}?tab=delivery`} name=${`${o}/${r}`}>
      <span>${n("home.rejected",{n:p(c)})}</span></${k}>`)}
    ${i(o=>o.active&&!w(o))}
    ${a.map(o=>t`<${k} icon="review" tone=${o.actions.includes("approve")?"":"plain"} href=${`${v("config",o.namespace)}?tab=drafts`}
      name=${n("home.review",{ns:o.namespace,author:o.author,n:o.drafts})}><${ne} draft=${o} />${o.comment&&t`<span>“${o.comment}”</span>`}</${k}>`)}
    ${e.filter(w).sort((o,r)=>Date.parse(o.at)-Date.parse(r.at)).map(o=>t`<${ae} rollout=${o} />`)}`}function ms(e,{host:s,port:a=0}){const l=a>0?[`${s}:${a}`]:[];return(e?.servers.filter(i=>i.kind!=="NONE").flatMap(({serverId:i,address:o="",clients:r})=>r&&!/^\d+$/.test(r)?[r]:i===e.serverId?l:r?[o.replace(/\d+$/,r)]:[])??l).join(",")}const D=e=>/^[\w./:,@-]+$/.test(e)?e:`'${e.replaceAll("'","'\\''")}'`;function fs({servers:e,url:s,ns:a,key:l}){const[i,o,r,c]=[e,s,a,l].map(d=>JSON.stringify(d)),$=[a,"keys",...l.split("/")].map(encodeURIComponent).join("/");return{Java:`try (var client = ConfigClient.connect(${i});
     var view = client.view(${r}).ready(Duration.ofSeconds(30))) {
    System.out.println(view.getString(${c}, "default"));
}`,"Spring Boot":`latchkey:
  servers: ${i}
spring:
  config:
    import: ${JSON.stringify(`optional:latchkey:${a}`)}`,Python:`import latchkey

view = latchkey.Client(${o}).view(${r}).ready()
print(view.get(${c}, "default"))`,"Node.js":`import { Client } from "latchkey";

const view = await new Client(${o}).view(${r}).ready();
console.log(view.get(${c}, "default"));`,CLI:`LATCHKEY_API=${D(s)} latchkey get ${D(`${a}/${l}`)}`,curl:`curl ${D(`${s}/api/v1/namespaces/${$}?raw`)}`}}const hs=60;function te({ns:e,name:s}){const[a,l]=h("Java"),{answer:i}=b(Ie,hs),o={host:location.hostname,port:i?.client>0?i.client:i?.clientTls},r=ms(V.value,o)||"…",c=new URL(".",location.href).href.replace(/\/$/,""),$=fs({servers:r,url:c,ns:e,key:s});return t`<div class="part" id="snippets">
    <dl class="facts"><div><dt>${n("start.servers")}</dt><dd class="mono">${r}</dd></div><div><dt>${n("start.url")}</dt><dd class="mono">${c}</dd></div></dl>
    <div class="row" role="group" aria-label=${n("start.language")}>${Object.keys($).map(d=>t`
      <button type="button" aria-pressed=${String(d===a)} onClick=${()=>l(d)}>${d}</button>`)}</div>
    <pre class="value mono" tabindex="0">${$[a]}</pre></div>`}function vs(){const[e,s]=h("demo"),[a,l]=h("greeting"),i=o=>{o.preventDefault(),location.hash=`${v("config",e.trim(),a.trim())}?edit=1`};return t`<section class="columns" id="quick-start" aria-label=${n("start.title")}>
    <form class="part" onSubmit=${i}><h2>${n("start.title")}</h2><p>${n("start.key")}</p>
      <div class="question">
        <label class="field"><span>${n("config.namespace")}</span><input name="namespace" required pattern="[^\\/]*[^\\/\\s][^\\/]*" title=${n("namespace.hint")} value=${e} onInput=${o=>s(o.target.value)} /></label>
        <label class="field"><span>${n("keys.key")}</span><input name="key" required pattern=".*\\S.*" value=${a} onInput=${o=>l(o.target.value)} /></label>
        <button class="primary" type="submit">${n("start.go")}</button></div></form>
    <div class="part"><h2>${n("start.connect")}</h2><${te} ns=${e.trim()} name=${a.trim()} /></div>
  </section>`}function gs({status:e}){const s=[["fact.server",e.serverId],["fact.role",n(`role.${e.role}`)],["fact.epoch",e.epoch],["fact.committed",S(e.committedZxid)],["fact.last",S(e.lastZxid)],["fact.sessions",p(e.sessions)],["fact.nodes",p(e.nodes)],["fact.pending",p(e.pending)],["fact.snapshot",S(e.lastSnapshotZxid)],["fact.disk",n("home.gb",{n:p(Math.round(e.diskFreeBytes/1e8)/10)})]];return t`<dl class="facts">${s.map(([a,l])=>t`<div><dt>${n(a)}</dt><dd>${l}</dd></div>`)}</dl>`}const bs=["server","role","state","acked","weight","address"],ks="localhost:1",ys=e=>({up:"ok",synchronizing:"warn",leaderless:"warn",down:"bad"})[e]??"flat",ws=e=>n(`role.${e.kind==="OBSERVER"&&e.role==="FOLLOWING"?"OBSERVING":e.role}`),re=(e,{serverId:s})=>({title:n(`servers.${e}.title`,{id:s}),text:n(`servers.${e}.text`),go:n(`servers.${e}`)});function Ss({status:e}){const[s,a]=h(null),l=()=>a(null),i=(r,c)=>a({kind:r,server:c,version:e.membersVersion}),o=Re("administer","server").allowed;return t`
    <div class="heading"><h2>${n("servers.title")}</h2>
      ${o&&t`<button type="button" onClick=${()=>i("add")}>${n("servers.add")}</button>`}</div>
    <div class="scroll" tabindex="0" role="group" aria-label=${n("servers.title")}><table>
      <thead><tr>${bs.map(r=>t`<th scope="col" title=${r==="acked"?n("servers.acked.long"):void 0}>${n(`servers.${r}`)}</th>`)}
        <th scope="col"><span class="unseen">${n("servers.actions")}</span></th></tr></thead>
      <tbody>${e.servers.map(r=>t`<tr key=${r.serverId}>
        <th scope="row">${r.serverId}${r.serverId===e.serverId?` (${n("servers.this")})`:""}</th>
        <td>${ws(r)}${r.kind==="NONE"?t` <span class="quiet">${n("servers.nomember")}</span>`:""}</td>
        <td><span class="badge ${ys(_(r))}">${n(`server.${_(r)}`)}</span></td>
        <td class="mono">${r.ackedZxid?S(r.ackedZxid):"–"}</td>
        <td>${r.kind==="VOTER"?r.weight:"–"}</td>
        <td>${r.address===ks?t`<span class="quiet">${n("servers.standalone")}</span>`:t`<span class="mono">${r.address??"–"}</span>`}</td>
        <td class="row-actions">${o&&t`<${Os} s=${r} leader=${e.leader} voters=${e.servers.filter(c=>c.kind==="VOTER").length} open=${i} />`}</td>
      </tr>`)}</tbody>
    </table></div>
    ${s?.kind==="add"&&t`<${Cs} server=${s.server} version=${s.version} members=${e.servers.filter(r=>r.kind!=="NONE")}
      onClose=${l} />`}
    ${s?.kind==="remove"&&t`<${W} ...${re("remove",s.server)} danger onClose=${l}
      act=${()=>Es(s.server.serverId,s.version)} />`}
    ${s?.kind==="lead"&&t`<${W} ...${re("lead",s.server)} onClose=${l}
      act=${()=>Le(s.server.serverId).then(N)} />`}`}async function Es(e,s){await Me(e,s),N(),H(n("servers.remove.done",{id:e}))}function Os({s:e,leader:s,voters:a,open:l}){const i=e.kind==="VOTER"&&e.weight>0&&e.state==="up"&&e.serverId!==s,o=(r,c,$)=>t`<button type="button" class=${$?"plain danger":"plain"}
    aria-label=${n(`${r}.of`,{id:e.serverId})} onClick=${()=>l(c,e)}>${n(r)}</button>`;return t`
    ${i&&o("servers.lead","lead")}
    ${e.kind==="NONE"?o("servers.admit","add"):(e.kind!=="VOTER"||a>1)&&o("servers.remove","remove",!0)}`}function Cs({server:e,version:s,members:a,onClose:l}){const[i,o]=h(e?.serverId??""),[r,c]=h(""),[$,d]=h("VOTER"),{submit:m,busy:u,error:M}=qe(async()=>{if(a.some(f=>f.serverId===Number(i)))throw new Error(n("servers.add.taken",{id:i}));await De(i,s,{address:r.trim(),kind:$}),H(n("servers.add.done",{id:i})),N()},l);return t`<${B} small title=${n("servers.add")} onClose=${l}>
    <form onSubmit=${m}>
      <p class="quiet">${n("servers.add.text")}</p>
      <label class="field"><span>${n("servers.add.id")}</span>
        <input name="serverId" type="number" min="1" max="254" required value=${i} onInput=${f=>o(f.target.value)} /></label>
      <label class="field"><span>${n("servers.add.address")}</span>
        <input name="address" required autocomplete="off" placeholder="d.example:2888" value=${r}
          onInput=${f=>c(f.target.value)} /></label>
      <label class="field"><span>${n("servers.add.kind")}</span>
        <select name="kind" value=${$} onChange=${f=>d(f.target.value)}>
          ${["VOTER","OBSERVER"].map(f=>t`<option value=${f}>${n(`kind.${f}`)}</option>`)}
        </select></label>
      ${M&&t`<div class="banner bad" role="alert">${M.message}</div>`}
      <div class="actions">
        <button type="button" onClick=${l}>${n("cancel")}</button>
        <button class="primary" type="submit" disabled=${u}>${n("servers.add")}</button>
      </div>
    </form>
  </${B}>`}const Ns={ok:"applied",warn:"warning",bad:"error",flat:"server"},Is=5,Rs=5;function Ls({status:e}){const{level:s,word:a,values:l}=U.value,i=e.servers.filter(c=>c.kind!=="NONE"),o=i.filter(c=>c.state==="up").length,r=s==="bad"?n(`health.${a}`,l):n("home.servers",{up:p(o),all:p(i.length)});return t`<h1 class="verdict ${s}"><${g} name=${Ns[s]} /><span>${r}${s!=="bad"&&e.leader>0&&n("home.leads",{id:e.leader})}</span></h1>`}function qs({note:e}){const s=/^rollout \d+ of namespace '([^']+)'/.exec(e)?.[1];return s&&t` <a href=${`${v("config",s)}?tab=releases`}>${n("tab.releases")}</a>`}function oe({status:e,work:s}){const a=!!e?.attention.some(Ve),{answer:l}=b(a?_e:null,Is,[a]),i=l?.deadlocks.length??0,o=l?.deadlocks.filter($=>$.certain).length??0,r=$=>s.answer?.rollouts.some(d=>$.startsWith(`rollout ${d.number} of namespace '${d.namespace}'`)),c=[...e?We(e).map(({word:$,values:d})=>n($==="down"?"home.down":`health.${$}`,d)):[],...e?He(e).filter($=>!r($)).map(Be):[],...s.error&&e?.serving?[n("rollout.outdated",{reason:s.error.message})]:[]];return t`<section class="panel" id="attention" aria-label=${n("home.attention")}><h2>${n("home.attention")}</h2><ul class="attention">
    ${s.answer&&t`<${ps} work=${s.answer} />`}
    ${i>0&&t`<li><${g} name="warning" /><span>${o?n("home.deadlocks",{n:p(o)}):n("home.possibleDeadlocks",{n:p(i)})} <a href=${v("locks")}>${n("home.see")}</a></span></li>`}
    ${c.map($=>t`<li><${g} name="warning" /><span>${$}<${qs} note=${$} /></span></li>`)}</ul></section>`}function Ds(){const[e,s]=h(!1),{answer:a,error:l}=b(e?null:xe,Rs,[e]);return ie(()=>{a?.namespaces.length&&s(!0)},[a]),a?a.namespaces.length===0:e||l?!1:null}function Ms({work:e}){const s=je();return t`<div class="page"><h1>${n("home.own")}</h1>
    <${oe} work=${e} />
    ${s&&!s.length&&t`<p class="empty">${n("config.nothing")}</p>`}
    <ul class="own-names">${s?.map(({name:a,description:l})=>t`<li key=${a}><${O} ns=${a} /> <span class="quiet">${l}</span></li>`)}</ul>
    <h2>${n("timeline.title")}</h2><section class="panel" aria-label=${n("timeline.title")}><${G} span=${null} /></section></div>`}function Ts(){Te(n("nav.home"));const e=V.value,s=Ds(),a=us();return U.value.word==="hidden"?t`<${Ms} work=${a} />`:!e||e.serving&&(s===null||!(a.answer||a.error))?t`<${Pe} title=${n("nav.home")} />`:t`<div class="page">
    <${Ls} status=${e} />
    <${oe} status=${e} work=${a} />
    ${s&&t`<${vs} />`}
    <${Ae} />
    <section class="panel" aria-label=${n("servers.title")}><${Ss} status=${e} /></section>
    <${rs} />
    <details><summary>${n("home.details")}</summary><${gs} status=${e} /></details>
  </div>`}var Ps=Object.freeze({__proto__:null,HomePage:Ts});export{te as C,ne as D,X as R,$s as S,cs as a,se as b,ee as c,is as d,Q as e,Ps as h,K as r,Y as t};
