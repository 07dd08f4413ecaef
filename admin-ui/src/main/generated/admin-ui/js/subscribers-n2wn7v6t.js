import{html as t}from"../vendor/ui.js";import{P as c,a6 as o,S as $,r as b,D as d,t as u}from"./app.js";import{D as h,I as m,C as p}from"./config-mtkf4i23.js";const f=3;function g({ns:n,example:i}){const{answer:e,error:r}=c(()=>o(n),f,[n]);if(r&&!e)return t`<div class="banner bad" role="alert">${r.message}</div>`;if(!e)return t`<${$} />`;const s=b.value.query.get("behind")==="1",a=e.clients.filter(l=>!s||l.state!=="applied");return t`<${h} counts=${e} />
    ${e.clients.length>0&&t`<label class="choice"><input type="checkbox" id="behind" checked=${s}
      onChange=${()=>d({behind:s?"":"1"},!0)} />${u("delivery.behind")}</label>`}
    <${m} clients=${a} />
    <${p} ns=${n} name=${i} empty=${!e.clients.length} />`}export{g as Subscribers};
