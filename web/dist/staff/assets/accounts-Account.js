import{En as e,Jn as t,Tt as n,ci as r,dt as i,ft as a,nr as o,pt as s,qr as c,yt as l}from"./shared.js";import{a as u}from"./words.js";import{i as d,r as f,t as p}from"./LinkResult.js";function m({agent:t}){let i=c(!1)
;return e(r,{children:[e(n,{small:!0,onClick:()=>i.value=!0,children:d(`account.title`)}),i.value&&e(h,{agent:t,onClose:()=>i.value=!1})]})}
function h({agent:r,onClose:m}){let h=s(()=>t(`GET /v1/admin/agents/{agent}/account`,{path:{agent:r}}),r)
,{busy:g,error:_,run:v}=a(u)
,y=c(null)
,b=c(!1)
,x=async()=>{await o(`DELETE /v1/admin/agents/{agent}/second-factor`,{path:{agent:r}}),await h.load(),b.value=!1
}
,S={disabled:g.value,error:h.problem.value?i(h.problem.value):_.value,onClose:m}
;if(b.value)return e(l,{...S,title:d(`factor.resetTitle`),action:d(`factor.reset`),onSubmit:()=>void v(x),children:e(`p`,{children:d(`factor.resetExplain`,{name:r})})},`reset`);let{value:C}=h.data
;return e(l,{...S,title:d(`account.title`),children:[C&&e(`div`,{class:`admin-account`,children:[e(`p`,{class:`grow`,children:[e(`b`,{children:d(`account.password`)}),` `,d(C.disabled?`password.disabled`:`password.${C.password}`)]}),C.password!==`none`&&e(n,{small:!0,onClick:()=>void v(async()=>y.value=await f(r)),children:d(C.password===`temporary`?`link.invite`:`link.reset`)})]}),C?.password===`set`&&!C.password_reset&&!y.value&&e(`p`,{class:`soft`,children:d(C.email?`password.noResets`:`password.noEmail`)}),g.value?e(`p`,{role:`status`,children:d(`link.sending`)}):y.value&&e(p,{link:y.value}),C&&C.password!==`none`&&e(`div`,{class:`admin-account`,children:[e(`p`,{class:`grow`,children:[e(`b`,{children:d(`account.factor`)}),` `,d(C.second_factor?`factor.on`:C.second_factor_required?`factor.due`:`factor.off`)]}),C.second_factor&&e(n,{small:!0,onClick:()=>b.value=!0,children:d(`factor.reset`)})]})]},!C)}
export{m as default};