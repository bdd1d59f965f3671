import{$n as e,C,En as n,Et as r,Jn as i,Nn as a,Qn as o,Tt as s,Zr as c,ci as l,en as S,ft as d,gn as f,nr as p,qr as m,si as h,ut as g,w,yt as v}from"./shared.js";import{R as y,b,u,x,z as _}from"./work.js";import{t}from"./i18n2.js";var T=3e5
,E=new g(async()=>(await i(`GET /v1/agents/me/views`,{})).views)
,D=c(()=>E.data.value?.find(({filters:e})=>(e.view??`mine`)===_.value&&b.every(n=>e[n]===C.value[n])))
,O=()=>e.value||o.value
;function k(){return h(()=>{E.load();
let e=u(()=>void E.load(),T)
;return()=>{e(),E.cancel(),E.data.value=null
}},[]),n(`div`,{class:`saved-views`,children:E.data.value?.map(e=>n(`a`,{...w({...y(`mine`),...e.filters}),title:e.name,"aria-current":e===D.value?`true`:void 0,children:[e.unit?n(S,{}):n(f,{}),n(`bdi`,{class:`cut`,children:e.name})]},`${e.unit} ${e.name}`))})}
function A(){let e=m(!1)
,{value:C}=D
;return C?.unit&&!O()?null:n(l,{children:[n(s,{small:!0,bare:!0,onClick:()=>e.value=!0,children:t(C?`view.delete`:`view.save`)}),e.value&&n(j,{known:C,onClose:()=>e.value=!1})]})}
function j({known:e,onClose:i}){let{busy:o,error:s,run:c}=d()
,S=async n=>{let r={...x(C.value),view:_.value}
,a={name:String(n.get(`name`)),unit:String(n.get(`unit`)??``)||null,filters:r}
;e?await p(`DELETE /v1/agents/me/views`,{query:{name:e.name,unit:e.unit??``}}):await p(`POST /v1/agents/me/views`,{body:a}),i(),await E.load()
}
,f=t(e?`view.delete`:`view.save`)
,m=a.value?.units.map(({unit:e,title:C})=>({value:e,label:t(`view.unit`,{unit:C||e})}))
;return n(v,{title:f,action:f,disabled:o.value,error:s.value,onSubmit:e=>void c(()=>S(e)),onClose:i,children:e?n(`p`,{children:t(e.unit?`view.deleteShared`:`view.deleteOwn`,{name:e.name})}):n(l,{children:[n(r,{name:`name`,label:t(`view.name`),required:!0,maxLength:60,autoFocus:!0}),O()&&n(r,{name:`unit`,label:t(`view.for`),emptyLabel:t(`view.own`),choices:m??[]}),n(`p`,{class:`soft`,children:t(`view.hint`)})]})})}
export{A as SaveView,k as SavedViews};