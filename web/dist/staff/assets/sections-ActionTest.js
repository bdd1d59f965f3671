import{En as e,Et as t,Jn as n,Tt as r,ci as i,ft as a,qr as o,vt as s}from"./shared.js";import{n as c,t as l}from"./ArgumentFields.js";import{a as u,c as d,o as f,r as p,t as m}from"./Values.js";import{Y as h,a as g,g as _}from"./words.js";import{t as v}from"./Fold.js";import{t as y}from"./Notice.js";function b({name:i,base:m}){let y=f(p(String(m.parameters??``)))
,b=Object.keys(h(m.bind))
,S=o([])
,C=o(null)
,{busy:w,error:T,run:E}=a(g)
;return e(v,{title:d(`test`),summary:``,reveal:!1,children:e(`form`,{class:`action-form`,"aria-label":d(`test`),onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget)
,r=Object.fromEntries(b.map(e=>[e,String(t.get(`bound.${e}`))]))
,a=c(e.currentTarget,y)
;if(S.value=a.invalid,C.value=null,a.invalid.length>0)return;let o={path:{name:i},body:{arguments:a.args,bound:r},timeoutMs:_}
;E(async()=>C.value=await n(`POST /v1/admin/actions/{name}/test`,o))
},children:[e(`p`,{class:`soft`,children:d(m.effect===`read`?`test.read`:`test.write`)}),e(l,{parameters:y,invalid:S.value}),b.map(n=>e(t,{name:`bound.${n}`,label:d(`test.bound`,{name:u(n)}),required:!0,autocomplete:`off`},n)),e(`div`,{class:`row`,children:e(r,{type:`submit`,"aria-disabled":w.value,children:d(`test.go`)})}),e(s,{text:T.value}),e(`div`,{role:`status`,class:`admin-rows`,children:C.value&&e(x,{...C.value})})]})})}
function x({sent:t,outcome:n,result:r,error:a,duration_ms:o,confirmation:s,needs_approval:c,request:l}){return e(i,{children:[t&&e(y,{kind:n===`ok`?`info`:`warning`,children:a?d(`test.failed`,{error:a}):d(n===`ok`?`test.ok`:`test.refused`,{time:o})}),r&&e(m,{value:p(r)}),s&&e(`p`,{children:d(`test.question`,{question:s})}),e(`p`,{children:d(c?`test.approval`:`test.noApproval`)}),e(v,{title:d(`test.request`),reveal:!1,children:e(`pre`,{class:`action-value`,children:JSON.stringify(l,null,2)})})]})}
export{b as default};