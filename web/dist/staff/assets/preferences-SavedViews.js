import{Br as e,En as w,Gn as n,Kn as r,Vn as i,Wr as a,Yn as S,b,ei as c,ft as l,it as u,ln as d,nt as f,qt as p,ti as m,vt as h,x,yn as _,yt as v}from"./shared.js";import{H as y,U as s,b as g,o,x as C}from"./work.js";import{t}from"./i18n3.js";var T=3e5
,E=new f(async()=>(await i(`GET /v1/agents/me/views`,{})).views)
,D=a(()=>E.data.value?.find(({filters:e})=>(e.view??`mine`)===s.value&&g.every(w=>e[w]===b.value[w])))
,O=()=>r.value||n.value
;function k(){return c(()=>{E.load();
let e=o(()=>void E.load(),T)
;return()=>{e(),E.cancel(),E.data.value=null
}},[]),_(`div`,{class:`saved-views`,children:E.data.value?.map(e=>_(`a`,{...x({...y(`mine`),...e.filters}),title:e.name,"aria-current":e===D.value?`true`:void 0,children:[e.unit?_(p,{}):_(d,{}),_(`bdi`,{class:`cut`,children:e.name})]},`${e.unit} ${e.name}`))})}
function A(){let w=e(!1)
,{value:n}=D
;return n?.unit&&!O()?null:_(m,{children:[_(h,{small:!0,bare:!0,onClick:()=>w.value=!0,children:t(n?`view.delete`:`view.save`)}),w.value&&_(j,{known:n,onClose:()=>w.value=!1})]})}
function j({known:e,onClose:n}){let{busy:r,error:i,run:a}=u()
,c=async w=>{let r={...C(b.value),view:s.value}
,i={name:String(w.get(`name`)),unit:String(w.get(`unit`)??``)||null,filters:r}
;e?await S(`DELETE /v1/agents/me/views`,{query:{name:e.name,unit:e.unit??``}}):await S(`POST /v1/agents/me/views`,{body:i}),n(),await E.load()
}
,d=t(e?`view.delete`:`view.save`)
,f=w.value?.units.map(({unit:e,title:w})=>({value:e,label:t(`view.unit`,{unit:w||e})}))
;return _(l,{title:d,action:d,disabled:r.value,error:i.value,onSubmit:e=>void a(()=>c(e)),onClose:n,children:e?_(`p`,{children:t(e.unit?`view.deleteShared`:`view.deleteOwn`,{name:e.name})}):_(m,{children:[_(v,{name:`name`,label:t(`view.name`),required:!0,maxLength:60,autoFocus:!0}),O()&&_(v,{name:`unit`,label:t(`view.for`),emptyLabel:t(`view.own`),choices:f??[]}),_(`p`,{class:`soft`,children:t(`view.hint`)})]})})}
export{A as SaveView,k as SavedViews};