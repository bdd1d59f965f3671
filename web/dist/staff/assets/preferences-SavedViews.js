import{C as e,En as t,Et as n,Pn as r,Tt as i,Xr as a,Zn as o,ar as s,di as c,ei as l,en as u,ft as d,gn as f,nr as p,tr as m,ui as h,ut as g,w as _,yt as v}from"./shared.js";import{B as y,M as b,f as x,j as S,z as C}from"./work.js";import{t as w}from"./i18n2.js";var T=3e5
,E=new g(async()=>(await o(`GET /v1/agents/me/views`,{})).views)
,D=l(()=>E.data.value?.find(({filters:t})=>(t.view??`mine`)===y.value&&S.every(n=>t[n]===e.value[n])))
,O=()=>p.value||m.value
;function k(){return h(()=>{E.load();
let e=x(()=>void E.load(),T)
;return()=>{e(),E.cancel(),E.data.value=null
}},[]),t(`div`,{class:`saved-views`,children:E.data.value?.map(e=>t(`a`,{..._({...C(`mine`),...e.filters}),title:e.name,"aria-current":e===D.value?`true`:void 0,children:[e.unit?t(u,{}):t(f,{}),t(`bdi`,{class:`cut`,children:e.name})]},`${e.unit} ${e.name}`))})}
function A(){let e=a(!1)
,{value:n}=D
;return n?.unit&&!O()?null:t(c,{children:[t(i,{small:!0,bare:!0,onClick:()=>e.value=!0,children:w(n?`view.delete`:`view.save`)}),e.value&&t(j,{known:n,onClose:()=>e.value=!1})]})}
function j({known:i,onClose:a}){let{busy:o,error:l,run:u}=d()
,f=async t=>{let n={...b(e.value),view:y.value}
,r={name:String(t.get(`name`)),unit:String(t.get(`unit`)??``)||null,filters:n}
;i?await s(`DELETE /v1/agents/me/views`,{query:{name:i.name,unit:i.unit??``}}):await s(`POST /v1/agents/me/views`,{body:r}),a(),await E.load()
}
,p=w(i?`view.delete`:`view.save`)
,m=r.value?.units.map(({unit:e,title:t})=>({value:e,label:w(`view.unit`,{unit:t||e})}))
;return t(v,{title:p,action:p,disabled:o.value,error:l.value,onSubmit:e=>void u(()=>f(e)),onClose:a,children:i?t(`p`,{children:w(i.unit?`view.deleteShared`:`view.deleteOwn`,{name:i.name})}):t(c,{children:[t(n,{name:`name`,label:w(`view.name`),required:!0,maxLength:60,autoFocus:!0}),O()&&t(n,{name:`unit`,label:w(`view.for`),emptyLabel:w(`view.own`),choices:m??[]}),t(`p`,{class:`soft`,children:w(`view.hint`)})]})})}
export{A as SaveView,k as SavedViews};