import{Jn as e,Tn as t,Tt as n,Vr as r,dt as i,ft as a,ni as o,nr as s,pt as c,yt as l}from"./shared.js";import{D as u,a as d}from"./words.js";import{i as f,r as p,t as m}from"./LinkResult.js";function h({agent:e}){let i=r(!1)
;return u.value<4?null:t(o,{children:[t(n,{small:!0,onClick:()=>i.value=!0,children:f(`account.title`)}),i.value&&t(g,{agent:e,onClose:()=>i.value=!1})]})}
function g({agent:o,onClose:u}){let h=c(()=>e(`GET /v1/admin/agents/{agent}/account`,{path:{agent:o}}),o)
,{busy:g,error:_,run:v}=a(d)
,y=r(null)
,b=r(!1)
,x=async()=>{await s(`DELETE /v1/admin/agents/{agent}/second-factor`,{path:{agent:o}}),await h.load(),b.value=!1
}
,S={disabled:g.value,error:h.problem.value?i(h.problem.value):_.value,onClose:u}
;if(b.value)return t(l,{...S,title:f(`factor.resetTitle`),action:f(`factor.reset`),onSubmit:()=>void v(x),children:t(`p`,{children:f(`factor.resetExplain`,{name:o})})},`reset`);let{value:C}=h.data
;return t(l,{...S,title:f(`account.title`),children:[C&&t(`div`,{class:`admin-account`,children:[t(`p`,{class:`grow`,children:[t(`b`,{children:f(`account.password`)}),` `,f(`password.${C.password}`)]}),C.password!==`none`&&t(n,{small:!0,onClick:()=>void v(async()=>y.value=await p(o)),children:f(C.password===`temporary`?`link.invite`:`link.reset`)})]}),C?.password===`set`&&!C.password_reset&&!y.value&&t(`p`,{class:`soft`,children:f(C.email?`password.noResets`:`password.noEmail`)}),g.value?t(`p`,{role:`status`,children:f(`link.sending`)}):y.value&&t(m,{link:y.value}),C&&C.password!==`none`&&t(`div`,{class:`admin-account`,children:[t(`p`,{class:`grow`,children:[t(`b`,{children:f(`account.factor`)}),` `,f(C.second_factor?`factor.on`:C.second_factor_required?`factor.due`:`factor.off`)]}),C.second_factor&&t(n,{small:!0,onClick:()=>b.value=!0,children:f(`factor.reset`)})]})]},!C)}
export{h as default};