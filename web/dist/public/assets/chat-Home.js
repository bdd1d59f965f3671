import{C as e,E,S,T,_,b,c,d,f,g,h,i,l,m,n,p,r,s,t,u,v,x,y}from"./chat.js";var C=200
,w=300
,{service:o}=h
,a=x(()=>r.value.token?g(r.value.token):``)
,D=e({subject:``,chats:[]})
,O=x(()=>D.value.subject===a.value?D.value.chats:[])
,k=e=>!!e?.articles||O.value.length>0
,A=e=>S(()=>{let E=r.value.token
;if(!E||!n.value||e.view.value!==`form`)return;let S=!0
;return t.call(`POST /v1/sessions/earlier`,{body:{service:o,identity:E}}).then(({chats:e})=>{S&&(D.value={subject:g(E),chats:e})
},console.error),()=>S=!1})
;function j({chat:e,hasSearch:E,hidden:S}){let _=b(``)
,c=T(``)
,d=_.value.trim()
;return m(`div`,{class:`home`,hidden:S,children:[m(`div`,{class:`lists`,children:[E&&m(`label`,{class:`search`,children:[m(`span`,{class:`label`,children:i(`home.search`)}),m(p,{}),m(`input`,{id:`search`,class:`field`,type:`search`,dir:`auto`,autocomplete:`off`,enterkeyhint:`search`,maxLength:C,value:_.value,onInput:({currentTarget:e})=>_.value=e.value})]}),d?m(M,{text:d}):O.value.length>0&&m(N,{chat:e})]}),m(l,{primary:!0,id:`write`,icon:u,onClick:()=>{d&&[``,c.current].includes(e.question.value)&&(e.question.value=c.current=d),e.wantsForm.value=!0
},children:i(`home.write`)})]})}
function M({text:e}){let S=b(null)
;E(()=>{let E=!0
;c();
let T=setTimeout(async()=>{let T={path:{service:o},query:{q:e,language:h.language||y.value}}
,_=await t.call(`GET /v1/services/{service}/articles`,T).catch(()=>null)
;E&&(S.value=_?.articles??`failed`)
},w)
;return()=>{E=!1,clearTimeout(T)
}},[e]);
let T=S.value===`failed`?[]:S.value??[]
,_=S.value===`failed`?`home.failed`:T.length?`home.articles`:`home.nothing`
;return m(`section`,{id:`articles`,children:[m(`h3`,{class:T.length?``:`soft`,"aria-live":`polite`,children:S.value&&i(_)}),T.map(e=>m(`details`,{children:[m(`summary`,{class:`entry`,children:[m(`span`,{class:`grow`,dir:`auto`,children:e.title}),m(d,{})]}),m(`div`,{class:`article`,children:m(s,{text:e.text,markdown:!0})})]},e.id))]})}
function N({chat:e}){let E=b(!1)
,S=async S=>{E.value=!1,E.value=!await e.openEarlier(S)
}
;return m(`section`,{id:`chats`,children:[m(`h3`,{children:i(`home.earlier`)}),m(`p`,{class:`trouble`,role:`alert`,hidden:!E.value,children:i(`home.unopened`)}),O.value.map(({session:e,started_at:E,open:T,preview:b})=>m(`button`,{type:`button`,class:`entry`,onClick:()=>S(e),children:[m(`span`,{class:`grow`,children:[m(`span`,{class:`cut`,dir:`auto`,children:b??i(`home.chat`)}),m(`span`,{class:`cut soft when`,children:[_(E),`, `,v(E),T&&` · ${i(`home.open`)}`]})]}),m(`span`,{class:`turn`,children:m(f,{})})]},e))]})}
export{j as Home,A as followEarlier,k as hasContent};