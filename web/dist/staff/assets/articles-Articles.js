import{C as r,En as $,Et as n,Hr as e,Jn as i,Nn as a,Nr as C,On as s,Pr as c,S,Tr as u,Tt as d,Vr as f,_r as p,_t as m,ci as h,cn as g,dt as _,ei as v,er as y,ft as b,k,mt as l,o,pt as w,qr as T,ri as E,si as D,wr as O,zt as x}from"./shared.js";import{M,P}from"./talk.js";var A=e({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>f(()=>import(`./articles-de.js`),[],import.meta.url)})
,N=3e5
,j=e=>e.field&&e.detail?u(m(e.detail)):l(e)
,F=e=>S({article:``,view:``,...e},{step:!0})
,I=e=>({"If-Match":String(e)})
,L=()=>i(`GET /v1/knowledge/articles`,{timeoutMs:N})
,R=(e,t)=>i(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
,z=500
,B=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,V=[`removed`,`changed`,`added`]
;function H({title:e,children:t}){return $(`div`,{class:`row`,children:[$(`h2`,{class:`grow cut`,dir:`auto`,children:e}),t,$(d,{bare:!0,icon:x,iconLabel:A(`back`),onClick:()=>F({})})]})}
var U=({text:e})=>e?$(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function W({label:e,checked:t,onChange:n}){return $(`label`,{class:`row`,children:[$(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var G=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function K({list:e,units:t,onChange:n}){let r=[...new Set([...e.units,...t])]
;return r.length<2?null:$(`fieldset`,{children:[$(`legend`,{children:[$(`b`,{children:A(`field.units`)}),` `,e.may_share&&$(`span`,{class:`soft`,children:A(`units.hint`)})]}),$(`div`,{class:`row wraps`,children:r.map(e=>$(W,{label:O(e,a.value?.units.find(t=>t.unit===e)?.title),checked:t.includes(e),onChange:r=>n(r?[...t,e]:t.filter(t=>t!==e))},e))})]})}
function q({title:e,rows:t,open:n}){return t.length===0?null:$(`details`,{class:`article-changes`,open:n,children:[$(`summary`,{children:e}),$(`ul`,{children:[t.slice(0,z).map(([e,t],n)=>$(`li`,{children:[$(`bdi`,{children:e}),` `,$(`span`,{class:`soft`,children:t})]},n)),t.length>z&&$(`li`,{class:`soft`,children:A(`more`,{count:t.length-z})})]})]})}
function J({result:{changes:e,skipped:t,kept_internal:n,warnings:r=[]}}){return $(h,{children:[$(q,{title:A(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,u(m(t))]),open:t.some(({error:e})=>e)}),$(q,{title:A(`warnings`,{count:r.length}),rows:r.map(({source:e,message:t})=>[e,u(m(t))]),open:!0}),$(q,{title:A(`import.kept`),rows:n.map(e=>[e,``]),open:!0}),$(q,{title:A(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),V.map(t=>{let n=e.filter(({change:e})=>e===t)
,r=n.map(({title:e,fields:t,internal:n})=>[e,[A(n?`field.internal`:`public`),(e=>B.filter(t=>e.includes(t)).map(e=>A(`field.${e}`)))(t).join(`, `)].filter(Boolean).join(` · `)])
;return $(q,{title:A(t,{count:n.length}),rows:r,open:n.length<=20},t)}),e.length===0&&$(`p`,{children:A(`same`)})]})}
function ee(e){let{id:t,list:n,reload:r}=e
,i=w(async()=>t?R(t):null,t,n.version)
,[a,C]=[i.data.value,i.problem.value]
;return t&&!a?$(U,{text:C?_(C,j):``}):$(te,{...e,stored:a,reload:()=>r().then(()=>i.load())})}
function te({id:e,list:t,reload:n,saved:r,stored:a}){let C=v(()=>new p(`sessionStorage`,`holdfast.articles.${y.peek()?.agent}.`),[])
,s=T(C.get(e)??null)
,{content:c,from:S}=s.value??{content:a??{title:``,text:``,units:G(t)},from:a}
,{busy:f,error:h,run:g}=b(j)
,_=T(!1)
,k=t.articles.find(t=>t.id===e)?.editable===!1
,l=t=>{[s.value,r.value]=[t,null],C.set(e,t)
}
,w=e=>l({from:S,content:{...c,...e}})
;D(()=>{let e=o()
;e&&!k&&w({questions:[...new Set([...c.questions??[],e])]})
},[]);
let E=async t=>{let{version:a,articles:C}=await L()
,s=C.map(e=>e.id)
,d=s.includes(e)?await R(e,a):null
;if(JSON.stringify(d)!==JSON.stringify(S))return l({content:c,from:d}),h.value=A(`conflict`),n();let f=e||function(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}(c.title,s)
,p={path:{article:f},header:I(a),timeoutMs:N}
,{changes:g,warnings:_=[]}=t?await i(`PUT /v1/knowledge/articles/{article}`,{...p,body:t}):await i(`DELETE /v1/knowledge/articles/{article}`,p)
;await n(),l(null);
let v=_.map(({message:e})=>A(`warning`,{message:u(m(e))}))
;g.some(({masked:e})=>e)&&v.push(A(`masked`)),r.value={id:f,notes:v},t&&e||F(t?{article:f}:{})
}
,O=()=>{_.value&&g(()=>E(null)),_.value=!_.value
}
;return $(`form`,{class:`article-form`,"aria-busy":f.value,onSubmit:e=>{e.preventDefault(),g(()=>E(c))
},children:[$(H,{title:a?.title??A(`new`),children:e&&$(`span`,{class:`soft small-text cut`,children:A(`id`,{id:e})})}),$(`fieldset`,{disabled:k||f.value,children:$(ne,{list:t,content:c,onChange:w})}),$(`p`,{class:`soft`,children:A(k?`foreign`:`personal`)}),$(U,{text:h.value}),$(`div`,{class:`row wraps`,hidden:k,children:[$(d,{primary:!0,type:`submit`,children:A(`save`)}),s.value&&$(d,{bare:!0,onClick:()=>l(null),children:A(`discard`)}),$(`span`,{class:`grow soft`,role:`status`,children:r.value?.id===e&&[A(`saved`),...r.value.notes].join(` `)}),e&&$(d,{bare:!_.value,onClick:O,children:A(_.value?`delete.sure`:`delete`)})]})]})}
function ne({list:e,content:t,onChange:r}){let i=e=>({label:A(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>r({[e]:t.value})})
;return $(h,{children:[$(n,{...i(`title`),required:!0,maxLength:300}),$(`div`,{class:`pair`,children:[$(n,{...i(`text`),hint:`Markdown`,required:!0,lines:10}),$(`section`,{class:`labelled article-preview`,"aria-label":A(`preview`),children:[$(`span`,{class:`label`,children:A(`preview`)}),$(M,{text:t.text,markdown:!0})]})]}),$(n,{label:A(`field.questions`),hint:A(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>r({questions:e.value.split(`
`)})}),$(`div`,{class:`pair`,children:[$(n,{...i(`url`),hint:A(`optional`),type:`url`}),$(n,{...i(`language`),hint:A(`language.hint`)})]}),$(K,{list:e,units:t.units??[],onChange:e=>r({units:e})}),$(W,{label:A(`internal.long`),checked:t.internal===!0,onChange:e=>r({internal:e})})]})}
var re=24<<20
,Y=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,X=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ie(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:X(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(A(`import.unreadable`,{name:X(e)})),r.readAsDataURL(Y.test(e.name)?e:new Blob)
})}
function ae({list:e,reload:t}){let r=T({files:[],units:G(e)})
,a=T(null)
,C=T(``)
,{busy:s,error:c,run:S}=b(j)
,{files:u,prune:f,overwrite:p,units:m=[],base_url:h}=r.value
,g=e=>{[r.value,a.value,C.value]=[{...r.value,...e},null,``]
}
,_=async()=>{a.value=await i(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:r.value,timeoutMs:N})
}
,v=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(X(e)))
;g({files:[]}),t.reduce((e,t)=>e+(Y.test(t.name)?t.size:0),0)>re?c.value=A(`import.tooLarge`):(g({files:await Promise.all(t.map(ie)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await _())
}
,y=async({version:e})=>{a.value=null;
let n=await i(`POST /v1/knowledge/import`,{header:I(e),body:r.value,timeoutMs:N})
;g({files:[]}),await t(),C.value=A(`applied`,{count:n.changes.length,version:n.version})
}
,k=a.value
;return $(`form`,{"aria-busy":s.value,onSubmit:e=>{e.preventDefault(),S(()=>k?y(k):_())
},children:[$(H,{title:A(`import.title`)}),$(`p`,{class:`soft`,children:[A(`import.formats`),` `,A(`personal`)]}),$(`fieldset`,{disabled:s.value,children:[$(`div`,{class:`row wraps`,children:[$(Z,{label:A(`import.files`),onChoose:e=>void S(()=>v(e))}),$(Z,{label:A(`import.folder`),onChoose:e=>void S(()=>v(e)),isFolder:!0}),u.length>0&&$(`span`,{class:`soft`,children:A(`import.chosen`,{count:u.length})})]}),$(n,{label:A(`import.base`),hint:A(`import.base.hint`),type:`url`,value:h??``,onInput:({currentTarget:e})=>g({base_url:e.value})}),$(K,{list:e,units:m,onChange:e=>g({units:e})}),$(W,{label:A(`import.overwrite`),checked:p===!0,onChange:e=>g({overwrite:e})}),$(W,{label:A(m.length>0&&m.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:f===!0,onChange:e=>g({prune:e})})]}),$(U,{text:c.value}),k&&$(J,{result:k}),$(`div`,{class:`row`,children:[u.length>0&&k?.changes.length!==0&&$(d,{primary:!0,type:`submit`,children:k?A(`apply`,{count:k.changes.length}):A(`import.check`)}),$(`span`,{role:`status`,children:s.value?A(`working`):C.value})]})]})}
function Z({label:e,isFolder:t,onChoose:n}){let r=E(null)
;return $(h,{children:[$(d,{onClick:()=>r.current?.click(),children:e}),$(`input`,{ref:r,type:`file`,hidden:!0,multiple:!0,...t&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{n([...e.files??[]]),e.value=``
}})]})}
function oe({list:e,reload:t}){let n=T(0)
,r={before:n.value||e.version+1}
,{data:a}=w(()=>i(`GET /v1/knowledge/versions`,{query:r}),String(r.before))
,c=T(null)
,{busy:S,error:u,run:f}=b(j)
,p=async e=>{let t=await i(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:N})
;c.value={version:e,result:t}
}
,m=async(e,r)=>{await i(`POST /v1/knowledge/restore`,{header:I(r),body:{version:e},timeoutMs:N}),[c.value,n.value]=[null,0],await t()
}
,[h,g]=[c.value,a.value?.versions.at(-1)?.version??0]
;return $(`form`,{"aria-busy":S.value,children:[$(H,{title:A(`versions`)}),$(U,{text:u.value}),e.version===0&&$(`p`,{class:`soft`,children:A(`versions.none`)}),$(`ul`,{class:`article-versions`,children:a.value?.versions.map(({version:t,at:n,author:r})=>$(`li`,{children:[$(`div`,{class:`row`,children:[$(`b`,{children:A(`version`,{version:t})}),$(`span`,{class:`grow soft`,children:[C(n),` · `,s(r.replace(/^\w+:/,``))]}),t===e.version?$(`span`,{class:`chip`,children:A(`versions.active`)}):$(d,{small:!0,onClick:()=>void f(()=>p(t)),children:A(`versions.compare`)})]}),h?.version===t&&$(J,{result:h.result}),h?.version===t&&h.result.changes.length>0&&$(`div`,{children:$(d,{primary:!0,onClick:()=>void f(()=>m(t,h.result.version)),children:A(`versions.restore`,{version:t})})})]},t))}),$(`div`,{class:`row`,children:[n.value>0&&$(d,{onClick:()=>n.value=0,children:A(`versions.newest`)}),g>1&&$(d,{onClick:()=>n.value=g,children:A(`versions.older`)})]})]})}
var Q=200
,se=5e3
;function t({tabs:e}){let t=w(L,``)
,{article:n=``,view:i}=r.value
,[a,C]=[t.data.value,t.problem.value]
,s=T(null)
,c=()=>t.load()
;return D(()=>void P(),[]),D(()=>{let e=a?.search===`indexing`||a?.search===`failing`?setTimeout(c,se):void 0
;return()=>clearTimeout(e)},[a]),$(`main`,{class:`library articles ${n||i?`edits`:``}`,children:[$(`h1`,{class:`unseen`,children:A(`title`)}),$(`div`,{class:`entries`,children:[e,a&&$(ce,{list:a,open:n}),C&&$(`p`,{class:`empty`,role:`alert`,children:_(C)})]}),$(`div`,{class:`leaf`,children:[a&&i===`import`&&$(ae,{list:a,reload:c}),a&&i===`versions`&&$(oe,{list:a,reload:c}),a&&(n||i===`new`)&&$(ee,{id:n,list:a,reload:c,saved:s},n),a&&!n&&!i&&$(`p`,{class:`empty`,children:A(a.articles.length?`choose`:`intro`)})]})]})}
function ce({list:e,open:t}){let n=T(``)
,r=k(n.value)
,i=e.articles.filter(({id:e,title:t})=>k(`${t} ${e}`).includes(r)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return $(h,{children:[$(`div`,{class:`row`,children:[$(`input`,{type:`search`,class:`field`,"aria-label":A(`find`),placeholder:A(`find`),onInput:({currentTarget:e})=>n.value=e.value}),$(d,{icon:g,onClick:()=>F({view:`new`}),children:A(`new`)})]}),$(`div`,{class:`row article-tools`,children:[$(`span`,{class:`grow soft small-text`,role:`status`,children:[A(`count`,{count:i.length}),` · `,A(`search.${e.search}`,{error:e.search_error??``})]}),$(d,{small:!0,onClick:()=>F({view:`import`}),children:A(`import`)}),$(d,{small:!0,onClick:()=>F({view:`versions`}),children:A(`versions`)})]}),$(`ul`,{children:[i.slice(0,Q).map(({id:e,title:n,language:r,internal:i,embedding_failed:a})=>$(`li`,{children:$(`button`,{type:`button`,"aria-current":t===e||void 0,onClick:()=>F({article:e}),children:[$(`span`,{class:`row`,children:[$(`span`,{class:`cut grow`,dir:`auto`,children:n}),r&&$(`span`,{class:`soft small-text`,children:c(r)}),i&&$(`span`,{class:`small-text article-internal`,children:A(`field.internal`)})]}),a&&$(`span`,{class:`soft small-text`,children:A(`search.rejected`)})]})},e)),i.length>Q&&$(`li`,{class:`empty`,children:A(`narrow`)})]})]})}
export{t as Articles};