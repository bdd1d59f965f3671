import{$n as e,C as t,En as n,Et as r,Jn as i,Nn as a,Qn as o,Tt as s,Zr as c,ci as l,en as u,ft as d,gn as f,nr as p,qr as m,si as h,ut as g,w as _,yt as v}from"./shared.js";import{A as y,R as b,j as x,u as S,z as C}from"./work.js";import{t as w}from"./i18n2.js";var T=3e5
,E=new g(async()=>(await i(`GET /v1/agents/me/views`,{})).views)
,D=c(()=>E.data.value?.find(({filters:e})=>(e.view??`mine`)===C.value&&y.every(n=>e[n]===t.value[n])))
,O=()=>e.value||o.value
;function k(){return h(()=>{E.load();
let e=S(()=>void E.load(),T)
;return()=>{e(),E.cancel(),E.data.value=null
}},[]),n(`div`,{class:`saved-views`,children:E.data.value?.map(e=>n(`a`,{..._({...b(`mine`),...e.filters}),title:e.name,"aria-current":e===D.value?`true`:void 0,children:[e.unit?n(u,{}):n(f,{}),n(`bdi`,{class:`cut`,children:e.name})]},`${e.unit} ${e.name}`))})}
function A(){let e=m(!1)
,{value:t}=D
;return t?.unit&&!O()?null:n(l,{children:[n(s,{small:!0,bare:!0,onClick:()=>e.value=!0,children:w(t?`view.delete`:`view.save`)}),e.value&&n(j,{known:t,onClose:()=>e.value=!1})]})}
function j({known:e,onClose:i}){let{busy:o,error:s,run:c}=d()
,u=async n=>{let r={...x(t.value),view:C.value}
,a={name:String(n.get(`name`)),unit:String(n.get(`unit`)??``)||null,filters:r}
;e?await p(`DELETE /v1/agents/me/views`,{query:{name:e.name,unit:e.unit??``}}):await p(`POST /v1/agents/me/views`,{body:a}),i(),await E.load()
}
,f=w(e?`view.delete`:`view.save`)
,m=a.value?.units.map(({unit:e,title:t})=>({value:e,label:w(`view.unit`,{unit:t||e})}))
;return n(v,{title:f,action:f,disabled:o.value,error:s.value,onSubmit:e=>void c(()=>u(e)),onClose:i,children:e?n(`p`,{children:w(e.unit?`view.deleteShared`:`view.deleteOwn`,{name:e.name})}):n(l,{children:[n(r,{name:`name`,label:w(`view.name`),required:!0,maxLength:60,autoFocus:!0}),O()&&n(r,{name:`unit`,label:w(`view.for`),emptyLabel:w(`view.own`),choices:m??[]}),n(`p`,{class:`soft`,children:w(`view.hint`)})]})})}
export{A as SaveView,k as SavedViews};