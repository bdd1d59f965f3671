import{En as e,Et as l,Jn as d,Tt as p,ci as i,ft as u,qr as f,vt as s}from"./shared.js";import{n,t}from"./ArgumentFields.js";import{a,c,o,r,t as m}from"./Values.js";import{Y as h,a as _,g}from"./words.js";import{t as v}from"./Fold.js";import{t as y}from"./Notice.js";function b({name:i,base:m}){let y=o(r(String(m.parameters??``)))
,b=Object.keys(h(m.bind))
,S=f([])
,C=f(null)
,{busy:w,error:T,run:E}=u(_)
;return e(v,{title:c(`test`),summary:``,reveal:!1,children:e(`form`,{class:`action-form`,"aria-label":c(`test`),onSubmit:e=>{e.preventDefault();
let l=new FormData(e.currentTarget)
,p=Object.fromEntries(b.map(e=>[e,String(l.get(`bound.${e}`))]))
,u=n(e.currentTarget,y)
;if(S.value=u.invalid,C.value=null,u.invalid.length>0)return;let f={path:{name:i},body:{arguments:u.args,bound:p},timeoutMs:g}
;E(async()=>C.value=await d(`POST /v1/admin/actions/{name}/test`,f))
},children:[e(`p`,{class:`soft`,children:c(m.effect===`read`?`test.read`:`test.write`)}),e(t,{parameters:y,invalid:S.value}),b.map(d=>e(l,{name:`bound.${d}`,label:c(`test.bound`,{name:a(d)}),required:!0,autocomplete:`off`},d)),e(`div`,{class:`row`,children:e(p,{type:`submit`,"aria-disabled":w.value,children:c(`test.go`)})}),e(s,{text:T.value}),e(`div`,{role:`status`,class:`admin-rows`,children:C.value&&e(x,{...C.value})})]})})}
function x({sent:l,outcome:d,result:p,error:u,duration_ms:f,confirmation:s,needs_approval:n,request:t}){return e(i,{children:[l&&e(y,{kind:d===`ok`?`info`:`warning`,children:u?c(`test.failed`,{error:u}):c(d===`ok`?`test.ok`:`test.refused`,{time:f})}),p&&e(m,{value:r(p)}),s&&e(`p`,{children:c(`test.question`,{question:s})}),e(`p`,{children:c(n?`test.approval`:`test.noApproval`)}),e(v,{title:c(`test.request`),reveal:!1,children:e(`pre`,{class:`action-value`,children:JSON.stringify(t,null,2)})})]})}
export{b as default};