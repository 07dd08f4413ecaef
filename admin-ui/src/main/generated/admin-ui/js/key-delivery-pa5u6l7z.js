import{useState as h,useEffect as u,html as i}from"../vendor/ui.js";import{C as d,t as o,S as p,r as y,D as v}from"./app.js";import{u as b,D as f,I as m,C as g,h as D,a as k}from"./config-mtkf4i23.js";function x({ns:n,name:r,newest:t}){const e=b(n,t.zxid,r),[$,a]=h([]);if(u(()=>{d(n,r).then(s=>a(s.revisions),()=>a([]))},[t.version]),!t.version)return i`<p class="empty">${o("key.absent")}</p>`;if(!e)return i`<${p} />`;const l=y.value.query.get("behind")==="1",c=e.clients.filter(s=>!l||s.state!=="applied");return i`<${f} ns=${n} name=${r} value=${t} counts=${e} latency=${e.latencyMicros} />
    ${e.clients.length>0&&i`<label class="choice"><input type="checkbox" id="behind" checked=${l}
      onChange=${()=>v({behind:l?"":"1"},!0)} />${o("delivery.behind")}</label>`}
    <${m} clients=${c} held=${s=>D(s)?t.version:k($,s.zxid)} />
    ${l&&!c.length&&i`<p class="quiet">${o("delivery.all")}</p>`}
    <${g} ns=${n} name=${r} empty=${!e.clients.length} />`}export{x as KeyDelivery};
