import{useState as h,useEffect as u,html as i}from"../vendor/ui.js";import{C as p,t as o,S as y,r as d,D as v}from"./app.js";import{r as b,u as f,D as m,I as g,C as D,h as k,a as x}from"./config-iffn9dgc.js";function C({ns:r,name:n,newest:t}){const e=b(f(r,t.zxid),n),[$,a]=h([]);if(u(()=>{p(r,n).then(s=>a(s.revisions),()=>a([]))},[t.version]),!t.version)return i`<p class="empty">${o("key.absent")}</p>`;if(!e)return i`<${y} />`;const l=d.value.query.get("behind")==="1",c=e.clients.filter(s=>!l||s.state!=="applied");return i`<${m} ns=${r} name=${n} value=${t} counts=${e} latency=${e.latencyMicros} />
    ${e.clients.length>0&&i`<label class="choice"><input type="checkbox" id="behind" checked=${l}
      onChange=${()=>v({behind:l?"":"1"},!0)} />${o("delivery.behind")}</label>`}
    <${g} clients=${c} held=${s=>k(s)?t.version:x($,s.zxid)} />
    ${l&&!c.length&&i`<p class="quiet">${o("delivery.all")}</p>`}
    <${D} ns=${r} name=${n} empty=${!e.clients.length} />`}export{C as KeyDelivery};
