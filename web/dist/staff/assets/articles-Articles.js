import{C as e,Dn as t,Dr as n,En as r,Er as i,Et as a,Fr as o,Ir as s,Nn as c,S as l,Tt as u,Ur as d,Wr as f,Xn as p,Yr as m,_t as h,ai as g,cn as _,dt as v,ft as y,k as b,l as x,li as S,mt as C,ni as w,nr as T,pt as E,ui as D,yr as O,zt as k}from"./shared.js";import{j as A,k as j}from"./talk.js";var M=f({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>d(()=>import(`./articles-de.js`),[],import.meta.url)})
,N=3e5
,P=e=>e.field&&e.detail?n(h(e.detail)):C(e)
,F=e=>l({article:``,view:``,...e},{step:!0})
,I=e=>({"If-Match":String(e)})
,L=()=>p(`GET /v1/knowledge/articles`,{timeoutMs:N})
,R=(e,t)=>p(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function z(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var B=500
,V=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,H=[`removed`,`changed`,`added`]
;function U({title:e,children:t}){return r(`div`,{class:`row`,children:[r(`h2`,{class:`grow cut`,dir:`auto`,children:e}),t,r(u,{bare:!0,icon:k,iconLabel:M(`back`),onClick:()=>F({})})]})}
var W=({text:e})=>e?r(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function G({label:e,checked:t,onChange:n}){return r(`label`,{class:`row`,children:[r(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var K=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function q({list:e,units:t,onChange:n}){let a=[...new Set([...e.units,...t])]
;return a.length<2?null:r(`fieldset`,{children:[r(`legend`,{children:[r(`b`,{children:M(`field.units`)}),` `,e.may_share&&r(`span`,{class:`soft`,children:M(`units.hint`)})]}),r(`div`,{class:`row wraps`,children:a.map(e=>r(G,{label:i(e,c.value?.units.find(t=>t.unit===e)?.title),checked:t.includes(e),onChange:r=>n(r?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function J({title:e,rows:t,open:n}){return t.length===0?null:r(`details`,{class:`article-changes`,open:n,children:[r(`summary`,{children:e}),r(`ul`,{children:[t.slice(0,B).map(([e,t],n)=>r(`li`,{children:[r(`bdi`,{children:e}),` `,r(`span`,{class:`soft`,children:t})]},n)),t.length>B&&r(`li`,{class:`soft`,children:M(`more`,{count:t.length-B})})]})]})}
function Y({result:{changes:e,skipped:t,kept_internal:i,warnings:a=[]}}){let o=e=>V.filter(t=>e.includes(t)).map(e=>M(`field.${e}`))
;return r(D,{children:[r(J,{title:M(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,n(h(t))]),open:t.some(({error:e})=>e)}),r(J,{title:M(`warnings`,{count:a.length}),rows:a.map(({source:e,message:t})=>[e,n(h(t))]),open:!0}),r(J,{title:M(`import.kept`),rows:i.map(e=>[e,``]),open:!0}),r(J,{title:M(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),H.map(t=>{let n=e.filter(({change:e})=>e===t)
,i=n.map(({title:e,fields:t,internal:n})=>[e,[M(n?`field.internal`:`public`),o(t).join(`, `)].filter(Boolean).join(` · `)])
;return r(J,{title:M(t,{count:n.length}),rows:i,open:n.length<=20},t)}),e.length===0&&r(`p`,{children:M(`same`)})]})}
function ee(e){let{id:t,list:n,reload:i}=e
,a=E(async()=>t?R(t):null,t,n.version)
,[o,s]=[a.data.value,a.problem.value]
;return t&&!o?r(W,{text:s?v(s,P):``}):r(te,{...e,stored:o,reload:()=>i().then(()=>a.load())})}
function te({id:e,list:t,reload:i,saved:a,stored:o}){let s=w(()=>new O(`sessionStorage`,`holdfast.articles.${T.peek()?.agent}.`),[])
,c=m(s.get(e)??null)
,{content:l,from:d}=c.value??{content:o??{title:``,text:``,units:K(t)},from:o}
,{busy:f,error:g,run:_}=y(P)
,v=m(!1)
,b=t.articles.find(t=>t.id===e)?.editable===!1
,C=t=>{[c.value,a.value]=[t,null],s.set(e,t)
}
,E=e=>C({from:d,content:{...l,...e}})
;S(()=>{let e=x()
;e&&!b&&E({questions:[...new Set([...l.questions??[],e])]})
},[]);
let D=async t=>{let{version:r,articles:o}=await L()
,s=o.map(e=>e.id)
,c=s.includes(e)?await R(e,r):null
;if(JSON.stringify(c)!==JSON.stringify(d))return C({content:l,from:c}),g.value=M(`conflict`),i();let u=e||z(l.title,s)
,f={path:{article:u},header:I(r),timeoutMs:N}
,{changes:m,warnings:_=[]}=t?await p(`PUT /v1/knowledge/articles/{article}`,{...f,body:t}):await p(`DELETE /v1/knowledge/articles/{article}`,f)
;await i(),C(null);
let v=_.map(({message:e})=>M(`warning`,{message:n(h(e))}))
;m.some(({masked:e})=>e)&&v.push(M(`masked`)),a.value={id:u,notes:v},t&&e||F(t?{article:u}:{})
}
,k=()=>{v.value&&_(()=>D(null)),v.value=!v.value
}
;return r(`form`,{class:`article-form`,"aria-busy":f.value,onSubmit:e=>{e.preventDefault(),_(()=>D(l))
},children:[r(U,{title:o?.title??M(`new`),children:e&&r(`span`,{class:`soft small-text cut`,children:M(`id`,{id:e})})}),r(`fieldset`,{disabled:b||f.value,children:r(ne,{list:t,content:l,onChange:E})}),r(`p`,{class:`soft`,children:M(b?`foreign`:`personal`)}),r(W,{text:g.value}),r(`div`,{class:`row wraps`,hidden:b,children:[r(u,{primary:!0,type:`submit`,children:M(`save`)}),c.value&&r(u,{bare:!0,onClick:()=>C(null),children:M(`discard`)}),r(`span`,{class:`grow soft`,role:`status`,children:a.value?.id===e&&[M(`saved`),...a.value.notes].join(` `)}),e&&r(u,{bare:!v.value,onClick:k,children:M(v.value?`delete.sure`:`delete`)})]})]})}
function ne({list:e,content:t,onChange:n}){let i=e=>({label:M(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>n({[e]:t.value})})
;return r(D,{children:[r(a,{...i(`title`),required:!0,maxLength:300}),r(`div`,{class:`pair`,children:[r(a,{...i(`text`),hint:`Markdown`,required:!0,lines:10}),r(`section`,{class:`labelled article-preview`,"aria-label":M(`preview`),children:[r(`span`,{class:`label`,children:M(`preview`)}),r(j,{text:t.text,markdown:!0})]})]}),r(a,{label:M(`field.questions`),hint:M(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>n({questions:e.value.split(`
`)})}),r(`div`,{class:`pair`,children:[r(a,{...i(`url`),hint:M(`optional`),type:`url`}),r(a,{...i(`language`),hint:M(`language.hint`)})]}),r(q,{list:e,units:t.units??[],onChange:e=>n({units:e})}),r(G,{label:M(`internal.long`),checked:t.internal===!0,onChange:e=>n({internal:e})})]})}
var re=24<<20
,X=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,Z=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ie(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:Z(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(M(`import.unreadable`,{name:Z(e)})),r.readAsDataURL(X.test(e.name)?e:new Blob)
})}
function ae({list:e,reload:t}){let n=m({files:[],units:K(e)})
,i=m(null)
,o=m(``)
,{busy:s,error:c,run:l}=y(P)
,{files:d,prune:f,overwrite:h,units:g=[],base_url:_}=n.value
,v=e=>{[n.value,i.value,o.value]=[{...n.value,...e},null,``]
}
,b=async()=>{i.value=await p(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:n.value,timeoutMs:N})
}
,x=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(Z(e)))
;v({files:[]}),t.reduce((e,t)=>e+(X.test(t.name)?t.size:0),0)>re?c.value=M(`import.tooLarge`):(v({files:await Promise.all(t.map(ie)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await b())
}
,S=async({version:e})=>{i.value=null;
let r=await p(`POST /v1/knowledge/import`,{header:I(e),body:n.value,timeoutMs:N})
;v({files:[]}),await t(),o.value=M(`applied`,{count:r.changes.length,version:r.version})
}
,C=i.value
;return r(`form`,{"aria-busy":s.value,onSubmit:e=>{e.preventDefault(),l(()=>C?S(C):b())
},children:[r(U,{title:M(`import.title`)}),r(`p`,{class:`soft`,children:[M(`import.formats`),` `,M(`personal`)]}),r(`fieldset`,{disabled:s.value,children:[r(`div`,{class:`row wraps`,children:[r(Q,{label:M(`import.files`),onChoose:e=>void l(()=>x(e))}),r(Q,{label:M(`import.folder`),onChoose:e=>void l(()=>x(e)),isFolder:!0}),d.length>0&&r(`span`,{class:`soft`,children:M(`import.chosen`,{count:d.length})})]}),r(a,{label:M(`import.base`),hint:M(`import.base.hint`),type:`url`,value:_??``,onInput:({currentTarget:e})=>v({base_url:e.value})}),r(q,{list:e,units:g,onChange:e=>v({units:e})}),r(G,{label:M(`import.overwrite`),checked:h===!0,onChange:e=>v({overwrite:e})}),r(G,{label:M(g.length>0&&g.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:f===!0,onChange:e=>v({prune:e})})]}),r(W,{text:c.value}),C&&r(Y,{result:C}),r(`div`,{class:`row`,children:[d.length>0&&C?.changes.length!==0&&r(u,{primary:!0,type:`submit`,children:C?M(`apply`,{count:C.changes.length}):M(`import.check`)}),r(`span`,{role:`status`,children:s.value?M(`working`):o.value})]})]})}
function Q({label:e,isFolder:t,onChoose:n}){let i=g(null)
;return r(D,{children:[r(u,{onClick:()=>i.current?.click(),children:e}),r(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,...t&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{n([...e.files??[]]),e.value=``
}})]})}
function oe({list:e,reload:n}){let i=m(0)
,a={before:i.value||e.version+1}
,{data:s}=E(()=>p(`GET /v1/knowledge/versions`,{query:a}),String(a.before))
,c=m(null)
,{busy:l,error:d,run:f}=y(P)
,h=async e=>{let t=await p(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:N})
;c.value={version:e,result:t}
}
,g=async(e,t)=>{await p(`POST /v1/knowledge/restore`,{header:I(t),body:{version:e},timeoutMs:N}),[c.value,i.value]=[null,0],await n()
}
,[_,v]=[c.value,s.value?.versions.at(-1)?.version??0]
;return r(`form`,{"aria-busy":l.value,children:[r(U,{title:M(`versions`)}),r(W,{text:d.value}),e.version===0&&r(`p`,{class:`soft`,children:M(`versions.none`)}),r(`ul`,{class:`article-versions`,children:s.value?.versions.map(({version:n,at:i,author:a})=>r(`li`,{children:[r(`div`,{class:`row`,children:[r(`b`,{children:M(`version`,{version:n})}),r(`span`,{class:`grow soft`,children:[o(i),` · `,t(a.replace(/^\w+:/,``))]}),n===e.version?r(`span`,{class:`chip`,children:M(`versions.active`)}):r(u,{small:!0,onClick:()=>void f(()=>h(n)),children:M(`versions.compare`)})]}),_?.version===n&&r(Y,{result:_.result}),_?.version===n&&_.result.changes.length>0&&r(`div`,{children:r(u,{primary:!0,onClick:()=>void f(()=>g(n,_.result.version)),children:M(`versions.restore`,{version:n})})})]},n))}),r(`div`,{class:`row`,children:[i.value>0&&r(u,{onClick:()=>i.value=0,children:M(`versions.newest`)}),v>1&&r(u,{onClick:()=>i.value=v,children:M(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:t}){let n=E(L,``)
,{article:i=``,view:a}=e.value
,[o,s]=[n.data.value,n.problem.value]
,c=m(null)
,l=()=>n.load()
;return S(()=>void A(),[]),S(()=>{let e=o?.search===`indexing`||o?.search===`failing`?setTimeout(l,se):void 0
;return()=>clearTimeout(e)},[o]),r(`main`,{class:`library articles ${i||a?`edits`:``}`,children:[r(`h1`,{class:`unseen`,children:M(`title`)}),r(`div`,{class:`entries`,children:[t,o&&r(le,{list:o,open:i}),s&&r(`p`,{class:`empty`,role:`alert`,children:v(s)})]}),r(`div`,{class:`leaf`,children:[o&&a===`import`&&r(ae,{list:o,reload:l}),o&&a===`versions`&&r(oe,{list:o,reload:l}),o&&(i||a===`new`)&&r(ee,{id:i,list:o,reload:l,saved:c},i),o&&!i&&!a&&r(`p`,{class:`empty`,children:M(o.articles.length?`choose`:`intro`)})]})]})}
function le({list:e,open:t}){let n=m(``)
,i=b(n.value)
,a=e.articles.filter(({id:e,title:t})=>b(`${t} ${e}`).includes(i)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return r(D,{children:[r(`div`,{class:`row`,children:[r(`input`,{type:`search`,class:`field`,"aria-label":M(`find`),placeholder:M(`find`),onInput:({currentTarget:e})=>n.value=e.value}),r(u,{icon:_,onClick:()=>F({view:`new`}),children:M(`new`)})]}),r(`div`,{class:`row article-tools`,children:[r(`span`,{class:`grow soft small-text`,role:`status`,children:[M(`count`,{count:a.length}),` · `,M(`search.${e.search}`,{error:e.search_error??``})]}),r(u,{small:!0,onClick:()=>F({view:`import`}),children:M(`import`)}),r(u,{small:!0,onClick:()=>F({view:`versions`}),children:M(`versions`)})]}),r(`ul`,{children:[a.slice(0,$).map(({id:e,title:n,language:i,internal:a,embedding_failed:o})=>r(`li`,{children:r(`button`,{type:`button`,"aria-current":t===e||void 0,onClick:()=>F({article:e}),children:[r(`span`,{class:`row`,children:[r(`span`,{class:`cut grow`,dir:`auto`,children:n}),i&&r(`span`,{class:`soft small-text`,children:s(i)}),a&&r(`span`,{class:`small-text article-internal`,children:M(`field.internal`)})]}),o&&r(`span`,{class:`soft small-text`,children:M(`search.rejected`)})]})},e)),a.length>$&&r(`li`,{class:`empty`,children:M(`narrow`)})]})]})}
export{ce as Articles};