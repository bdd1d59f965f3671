import{Br as e,Vn as p,Xn as n,at as f,ft as d,it as u,rt as o,ti as s,vt as c,yn as l}from"./shared.js";import{a}from"./words.js";import{i,r,t}from"./LinkResult.js";function m({agent:p}){let n=e(!1)
;return l(s,{children:[l(c,{small:!0,onClick:()=>n.value=!0,children:i(`account.title`)}),n.value&&l(h,{agent:p,onClose:()=>n.value=!1})]})}
function h({agent:s,onClose:m}){let h=f(()=>p(`GET /v1/admin/agents/{agent}/account`,{path:{agent:s}}),s)
,{busy:g,error:_,run:v}=u(a)
,y=e(null)
,b=e(!1)
,x=async()=>{await n(`DELETE /v1/admin/agents/{agent}/second-factor`,{path:{agent:s}}),await h.load(),b.value=!1
}
,S={disabled:g.value,error:h.problem.value?o(h.problem.value):_.value,onClose:m}
;if(b.value)return l(d,{...S,title:i(`factor.resetTitle`),action:i(`factor.reset`),onSubmit:()=>void v(x),children:l(`p`,{children:i(`factor.resetExplain`,{name:s})})},`reset`);let{value:C}=h.data
;return l(d,{...S,title:i(`account.title`),children:[C&&l(`div`,{class:`admin-account`,children:[l(`p`,{class:`grow`,children:[l(`b`,{children:i(`account.password`)}),` `,i(C.disabled?`password.disabled`:`password.${C.password}`)]}),C.password!==`none`&&l(c,{small:!0,onClick:()=>void v(async()=>y.value=await r(s)),children:i(C.password===`temporary`?`link.invite`:`link.reset`)})]}),C?.password===`set`&&!C.password_reset&&!y.value&&l(`p`,{class:`soft`,children:i(C.email?`password.noResets`:`password.noEmail`)}),g.value?l(`p`,{role:`status`,children:i(`link.sending`)}):y.value&&l(t,{link:y.value}),C&&C.password!==`none`&&l(`div`,{class:`admin-account`,children:[l(`p`,{class:`grow`,children:[l(`b`,{children:i(`account.factor`)}),` `,i(C.second_factor?`factor.on`:C.second_factor_required?`factor.due`:`factor.off`)]}),C.second_factor&&l(c,{small:!0,onClick:()=>b.value=!0,children:i(`factor.reset`)})]})]},!C)}
export{m as default};