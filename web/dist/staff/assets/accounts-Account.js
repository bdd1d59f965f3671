import{Ct as e,Jn as t,Vr as n,_t as r,dt as i,lt as a,ni as o,nr as s,ut as c,wn as l}from"./shared.js";import{D as u,a as d}from"./words.js";import{i as f,r as p,t as m}from"./LinkResult.js";function h({agent:t}){let r=n(!1)
;return u.value<4?null:l(o,{children:[l(e,{small:!0,onClick:()=>r.value=!0,children:f(`account.title`)}),r.value&&l(g,{agent:t,onClose:()=>r.value=!1})]})}
function g({agent:o,onClose:u}){let h=i(()=>t(`GET /v1/admin/agents/{agent}/account`,{path:{agent:o}}),o)
,{busy:g,error:_,run:v}=c(d)
,y=n(null)
,b=n(!1)
,x=async()=>{await s(`DELETE /v1/admin/agents/{agent}/second-factor`,{path:{agent:o}}),await h.load(),b.value=!1
}
,S={disabled:g.value,error:h.problem.value?a(h.problem.value):_.value,onClose:u}
;if(b.value)return l(r,{...S,title:f(`factor.resetTitle`),action:f(`factor.reset`),onSubmit:()=>void v(x),children:l(`p`,{children:f(`factor.resetExplain`,{name:o})})},`reset`);let{value:C}=h.data
;return l(r,{...S,title:f(`account.title`),children:[C&&l(`div`,{class:`admin-account`,children:[l(`p`,{class:`grow`,children:[l(`b`,{children:f(`account.password`)}),` `,f(`password.${C.password}`)]}),C.password!==`none`&&l(e,{small:!0,onClick:()=>void v(async()=>y.value=await p(o)),children:f(C.password===`temporary`?`link.invite`:`link.reset`)})]}),C?.password===`set`&&!C.password_reset&&!y.value&&l(`p`,{class:`soft`,children:f(C.email?`password.noResets`:`password.noEmail`)}),g.value?l(`p`,{role:`status`,children:f(`link.sending`)}):y.value&&l(m,{link:y.value}),C&&C.password!==`none`&&l(`div`,{class:`admin-account`,children:[l(`p`,{class:`grow`,children:[l(`b`,{children:f(`account.factor`)}),` `,f(C.second_factor?`factor.on`:C.second_factor_required?`factor.due`:`factor.off`)]}),C.second_factor&&l(e,{small:!0,onClick:()=>b.value=!0,children:f(`factor.reset`)})]})]},!C)}
export{h as default};