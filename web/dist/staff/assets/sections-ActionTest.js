import{En as e,Et as l,Jn as c,Tt as u,ci as f,ft as _,qr as o,vt as s}from"./shared.js";import{n,t}from"./ArgumentFields.js";import{r,t as d}from"./runs.js";import{i,r as p,t as m}from"./Values.js";import{Y as h,a,g}from"./words.js";import{t as v}from"./Fold.js";import{t as y}from"./Notice.js";function b({name:f,base:m}){let y=i(d(String(m.parameters??``)))
,b=Object.keys(h(m.bind))
,S=o([])
,C=o(null)
,{busy:w,error:T,run:E}=_(a)
;return e(v,{title:r(`test`),summary:``,reveal:!1,children:e(`form`,{class:`action-form`,"aria-label":r(`test`),onSubmit:e=>{e.preventDefault();
let l=new FormData(e.currentTarget)
,u=Object.fromEntries(b.map(e=>[e,String(l.get(`bound.${e}`))]))
,_=n(e.currentTarget,y)
;if(S.value=_.invalid,C.value=null,_.invalid.length>0)return;let o={path:{name:f},body:{arguments:_.args,bound:u},timeoutMs:g}
;E(async()=>C.value=await c(`POST /v1/admin/actions/{name}/test`,o))
},children:[e(`p`,{class:`soft`,children:r(m.effect===`read`?`test.read`:`test.write`)}),e(t,{parameters:y,invalid:S.value}),b.map(c=>e(l,{name:`bound.${c}`,label:r(`test.bound`,{name:p(c)}),required:!0,autocomplete:`off`},c)),e(`div`,{class:`row`,children:e(u,{type:`submit`,"aria-disabled":w.value,children:r(`test.go`)})}),e(s,{text:T.value}),e(`div`,{role:`status`,class:`admin-rows`,children:C.value&&e(x,{...C.value})})]})})}
function x({sent:l,outcome:c,result:u,error:_,duration_ms:o,confirmation:s,needs_approval:n,request:t}){return e(f,{children:[l&&e(y,{kind:c===`ok`?`info`:`warning`,children:_?r(`test.failed`,{error:_}):r(c===`ok`?`test.ok`:`test.refused`,{time:o})}),u&&e(m,{value:d(u)}),s&&e(`p`,{children:r(`test.question`,{question:s})}),e(`p`,{children:r(n?`test.approval`:`test.noApproval`)}),e(v,{title:r(`test.request`),reveal:!1,children:e(`pre`,{class:`action-value`,children:JSON.stringify(t,null,2)})})]})}
export{b as default};