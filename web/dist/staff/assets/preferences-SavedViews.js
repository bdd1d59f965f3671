import{Br as e,En as w,Kn as n,Vn as r,Wr as i,Xn as a,ei as S,ft as s,it as c,ln as h,nt as C,qn as d,qt as f,ti as p,vt as m,x,y,yn as _,yt as v}from"./shared.js";import{H as g,U as b,l,o,u}from"./work.js";import{t}from"./i18n3.js";var T=3e5
,E=new C(async()=>(await r(`GET /v1/agents/me/views`,{})).views)
,D=i(()=>E.data.value?.find(({filters:e})=>(e.view??`mine`)===b.value&&l.every(w=>e[w]===x.value[w])))
,O=()=>d.value||n.value
;function k(){return S(()=>{E.load();
let e=o(()=>void E.load(),T)
;return()=>{e(),E.cancel(),E.data.value=null
}},[]),_(`div`,{class:`saved-views`,children:E.data.value?.map(e=>_(`a`,{...y({...g(`mine`),...e.filters}),title:e.name,"aria-current":e===D.value?`true`:void 0,children:[e.unit?_(f,{}):_(h,{}),_(`bdi`,{class:`cut`,children:e.name})]},`${e.unit} ${e.name}`))})}
function A(){let w=e(!1)
,{value:n}=D
;return n?.unit&&!O()?null:_(p,{children:[_(m,{small:!0,bare:!0,onClick:()=>w.value=!0,children:t(n?`view.delete`:`view.save`)}),w.value&&_(j,{known:n,onClose:()=>w.value=!1})]})}
function j({known:e,onClose:n}){let{busy:r,error:i,run:S}=c()
,h=async w=>{let r={...u(x.value),view:b.value}
,i={name:String(w.get(`name`)),unit:String(w.get(`unit`)??``)||null,filters:r}
;e?await a(`DELETE /v1/agents/me/views`,{query:{name:e.name,unit:e.unit??``}}):await a(`POST /v1/agents/me/views`,{body:i}),n(),await E.load()
}
,C=t(e?`view.delete`:`view.save`)
,d=w.value?.units.map(({unit:e,title:w})=>({value:e,label:t(`view.unit`,{unit:w||e})}))
;return _(s,{title:C,action:C,disabled:r.value,error:i.value,onSubmit:e=>void S(()=>h(e)),onClose:n,children:e?_(`p`,{children:t(e.unit?`view.deleteShared`:`view.deleteOwn`,{name:e.name})}):_(p,{children:[_(v,{name:`name`,label:t(`view.name`),required:!0,maxLength:60,autoFocus:!0}),O()&&_(v,{name:`unit`,label:t(`view.for`),emptyLabel:t(`view.own`),choices:d??[]}),_(`p`,{class:`soft`,children:t(`view.hint`)})]})})}
export{A as SaveView,k as SavedViews};