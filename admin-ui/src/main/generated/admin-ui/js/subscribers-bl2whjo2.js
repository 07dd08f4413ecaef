import{html as s}from"../vendor/ui.js";import{a8 as l,a9 as o,E as $,r as h,F as u,t as b}from"./app.js";import{D as d,I as m,C as p}from"./config-ihypgkso.js";import"../vendor/diff.js";const f=3;function y({ns:t,example:r}){const i=l(()=>o(t),f,[t]),{answer:e}=i;if(!e)return s`<${$} ...${i} />`;const n=h.value.query.get("behind")==="1",c=e.clients.filter(a=>!n||a.state!=="applied");return s`<${d} counts=${e} />
    ${e.clients.length>0&&s`<label class="choice"><input type="checkbox" id="behind" checked=${n}
      onChange=${()=>u({behind:n?"":"1"},!0)} />${b("delivery.behind")}</label>`}
    <${m} clients=${c} />
    <${p} ns=${t} name=${r} empty=${!e.clients.length} />`}export{y as Subscribers};
