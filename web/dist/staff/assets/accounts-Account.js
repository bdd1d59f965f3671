import{En as e,Jn as p,Tt as n,ci as f,dt as d,ft as u,nr as o,pt as s,qr as c,yt as l}from"./shared.js";import{a}from"./words.js";import{i,r,t}from"./LinkResult.js";function m({agent:p}){let d=c(!1)
;return e(f,{children:[e(n,{small:!0,onClick:()=>d.value=!0,children:i(`account.title`)}),d.value&&e(h,{agent:p,onClose:()=>d.value=!1})]})}
function h({agent:f,onClose:m}){let h=s(()=>p(`GET /v1/admin/agents/{agent}/account`,{path:{agent:f}}),f)
,{busy:g,error:_,run:v}=u(a)
,y=c(null)
,b=c(!1)
,x=async()=>{await o(`DELETE /v1/admin/agents/{agent}/second-factor`,{path:{agent:f}}),await h.load(),b.value=!1
}
,S={disabled:g.value,error:h.problem.value?d(h.problem.value):_.value,onClose:m}
;if(b.value)return e(l,{...S,title:i(`factor.resetTitle`),action:i(`factor.reset`),onSubmit:()=>void v(x),children:e(`p`,{children:i(`factor.resetExplain`,{name:f})})},`reset`);let{value:C}=h.data
;return e(l,{...S,title:i(`account.title`),children:[C&&e(`div`,{class:`admin-account`,children:[e(`p`,{class:`grow`,children:[e(`b`,{children:i(`account.password`)}),` `,i(C.disabled?`password.disabled`:`password.${C.password}`)]}),C.password!==`none`&&e(n,{small:!0,onClick:()=>void v(async()=>y.value=await r(f)),children:i(C.password===`temporary`?`link.invite`:`link.reset`)})]}),C?.password===`set`&&!C.password_reset&&!y.value&&e(`p`,{class:`soft`,children:i(C.email?`password.noResets`:`password.noEmail`)}),g.value?e(`p`,{role:`status`,children:i(`link.sending`)}):y.value&&e(t,{link:y.value}),C&&C.password!==`none`&&e(`div`,{class:`admin-account`,children:[e(`p`,{class:`grow`,children:[e(`b`,{children:i(`account.factor`)}),` `,i(C.second_factor?`factor.on`:C.second_factor_required?`factor.due`:`factor.off`)]}),C.second_factor&&e(n,{small:!0,onClick:()=>b.value=!0,children:i(`factor.reset`)})]})]},!C)}
export{m as default};