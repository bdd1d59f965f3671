import{Br as e,Vn as l,dt as c,it as r,ti as u,vt as f,yn as o,yt as s}from"./shared.js";import{n,t}from"./ArgumentFields.js";import{i,n as d}from"./runs.js";import{a,i as p,t as m}from"./Values.js";import{Y as h,a as _,g}from"./words.js";import{t as v}from"./Fold.js";import{t as y}from"./Notice.js";function b({name:u,base:m}){let y=a(d(String(m.parameters??``)))
,b=Object.keys(h(m.bind))
,S=e([])
,C=e(null)
,{busy:w,error:T,run:E}=r(_)
;return o(v,{title:i(`test`),summary:``,reveal:!1,children:o(`form`,{class:`action-form`,"aria-label":i(`test`),onSubmit:e=>{e.preventDefault();
let c=new FormData(e.currentTarget)
,r=Object.fromEntries(b.map(e=>[e,String(c.get(`bound.${e}`))]))
,f=n(e.currentTarget,y)
;if(S.value=f.invalid,C.value=null,f.invalid.length>0)return;let o={path:{name:u},body:{arguments:f.args,bound:r},timeoutMs:g}
;E(async()=>C.value=await l(`POST /v1/admin/actions/{name}/test`,o))
},children:[o(`p`,{class:`soft`,children:i(m.effect===`read`?`test.read`:`test.write`)}),o(t,{parameters:y,invalid:S.value}),b.map(e=>o(s,{name:`bound.${e}`,label:i(`test.bound`,{name:p(e)}),required:!0,autocomplete:`off`},e)),o(`div`,{class:`row`,children:o(f,{type:`submit`,"aria-disabled":w.value,children:i(`test.go`)})}),o(c,{text:T.value}),o(`div`,{role:`status`,class:`admin-rows`,children:C.value&&o(x,{...C.value})})]})})}
function x({sent:e,outcome:l,result:c,error:r,duration_ms:f,confirmation:s,needs_approval:n,request:t}){return o(u,{children:[e&&o(y,{kind:l===`ok`?`info`:`warning`,children:r?i(`test.failed`,{error:r}):i(l===`ok`?`test.ok`:`test.refused`,{time:f})}),c&&o(m,{value:d(c)}),s&&o(`p`,{children:i(`test.question`,{question:s})}),o(`p`,{children:i(n?`test.approval`:`test.noApproval`)}),o(v,{title:i(`test.request`),reveal:!1,children:o(`pre`,{class:`action-value`,children:JSON.stringify(t,null,2)})})]})}
export{b as default};