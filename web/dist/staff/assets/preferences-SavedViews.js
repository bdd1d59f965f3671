import{$r as e,C as t,En as n,Et as r,Nn as i,Tt as a,Xn as o,Yr as s,en as c,er as l,ft as u,gn as d,ir as f,li as p,tr as m,ui as h,ut as g,w as _,yt as v}from"./shared.js";import{B as y,M as b,f as x,j as S,z as C}from"./work.js";import{t as w}from"./i18n2.js";var T=3e5
,E=new g(async()=>(await o(`GET /v1/agents/me/views`,{})).views)
,D=e(()=>E.data.value?.find(({filters:e})=>(e.view??`mine`)===y.value&&S.every(n=>e[n]===t.value[n])))
,O=()=>m.value||l.value
;function k(){return p(()=>{E.load();
let e=x(()=>void E.load(),T)
;return()=>{e(),E.cancel(),E.data.value=null
}},[]),n(`div`,{class:`saved-views`,children:E.data.value?.map(e=>n(`a`,{..._({...C(`mine`),...e.filters}),title:e.name,"aria-current":e===D.value?`true`:void 0,children:[e.unit?n(c,{}):n(d,{}),n(`bdi`,{class:`cut`,children:e.name})]},`${e.unit} ${e.name}`))})}
function A(){let e=s(!1)
,{value:t}=D
;return t?.unit&&!O()?null:n(h,{children:[n(a,{small:!0,bare:!0,onClick:()=>e.value=!0,children:w(t?`view.delete`:`view.save`)}),e.value&&n(j,{known:t,onClose:()=>e.value=!1})]})}
function j({known:e,onClose:a}){let{busy:o,error:s,run:c}=u()
,l=async n=>{let r={...b(t.value),view:y.value}
,i={name:String(n.get(`name`)),unit:String(n.get(`unit`)??``)||null,filters:r}
;e?await f(`DELETE /v1/agents/me/views`,{query:{name:e.name,unit:e.unit??``}}):await f(`POST /v1/agents/me/views`,{body:i}),a(),await E.load()
}
,d=w(e?`view.delete`:`view.save`)
,p=i.value?.units.map(({unit:e,title:t})=>({value:e,label:w(`view.unit`,{unit:t||e})}))
;return n(v,{title:d,action:d,disabled:o.value,error:s.value,onSubmit:e=>void c(()=>l(e)),onClose:a,children:e?n(`p`,{children:w(e.unit?`view.deleteShared`:`view.deleteOwn`,{name:e.name})}):n(h,{children:[n(r,{name:`name`,label:w(`view.name`),required:!0,maxLength:60,autoFocus:!0}),O()&&n(r,{name:`unit`,label:w(`view.for`),emptyLabel:w(`view.own`),choices:p??[]}),n(`p`,{class:`soft`,children:w(`view.hint`)})]})})}
export{A as SaveView,k as SavedViews};