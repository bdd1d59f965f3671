import{Ln as e,Lr as t,Sr as n,X as r,Y as i,Z as a,kn as o,ln as s,lt as c,rt as l}from"./shared.js";import{D as u,a as d}from"./words.js";import{i as f,r as p,t as m}from"./LinkResult.js";function h({agent:e}){let r=n(!1)
;return u.value<4?null:s(t,{children:[s(c,{small:!0,onClick:()=>r.value=!0,children:f(`account.title`)}),r.value&&s(g,{agent:e,onClose:()=>r.value=!1})]})}
function g({agent:t,onClose:u}){let h=a(()=>o(`GET /v1/admin/agents/{agent}/account`,{path:{agent:t}}),t)
,{busy:g,error:_,run:v}=r(d)
,y=n(null)
,b=n(!1)
,x=async()=>{await e(`DELETE /v1/admin/agents/{agent}/second-factor`,{path:{agent:t}}),await h.load(),b.value=!1
}
,S={disabled:g.value,error:h.problem.value?i(h.problem.value):_.value,onClose:u}
;if(b.value)return s(l,{...S,title:f(`factor.resetTitle`),action:f(`factor.reset`),onSubmit:()=>void v(x),children:s(`p`,{children:f(`factor.resetExplain`,{name:t})})},`reset`);let{value:C}=h.data
;return s(l,{...S,title:f(`account.title`),children:[C&&s(`div`,{class:`admin-account`,children:[s(`p`,{class:`grow`,children:[s(`b`,{children:f(`account.password`)}),` `,f(`password.${C.password}`)]}),C.password!==`none`&&s(c,{small:!0,onClick:()=>void v(async()=>y.value=await p(t)),children:f(C.password===`temporary`?`link.invite`:`link.reset`)})]}),C?.password===`set`&&!C.password_reset&&!y.value&&s(`p`,{class:`soft`,children:f(C.email?`password.noResets`:`password.noEmail`)}),g.value?s(`p`,{role:`status`,children:f(`link.sending`)}):y.value&&s(m,{link:y.value}),C&&C.password!==`none`&&s(`div`,{class:`admin-account`,children:[s(`p`,{class:`grow`,children:[s(`b`,{children:f(`account.factor`)}),` `,f(C.second_factor?`factor.on`:C.second_factor_required?`factor.due`:`factor.off`)]}),C.second_factor&&s(c,{small:!0,onClick:()=>b.value=!0,children:f(`factor.reset`)})]})]},!C)}
export{h as default};